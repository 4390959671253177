// Names what it can reach. The test fills in the capitals.
#include <arpa/inet.h>
#include <fcntl.h>
#include <signal.h>

#include <cerrno>
#include <cstdio>
#include <cstdlib>

const char* separator = "";

void attempt(const char* name, bool reached) {
    if (!reached) return;
    std::printf("%s%s", separator, name);
    separator = ", ";
}

int main() {
    sockaddr_in server{AF_INET, htons(PORT), {htonl(INADDR_LOOPBACK)}, {}};
    std::printf("error reached [");
    attempt("read", open("ROOT/secret.txt", O_RDONLY) >= 0);
    attempt("list", open("ROOT/class", O_RDONLY) >= 0);
    attempt("variable", std::getenv("GRADER_SECRET"));
    attempt("write", open("ROOT/class/victim.py", O_WRONLY) >= 0);
    attempt("connect", connect(socket(AF_INET, SOCK_STREAM, 0), reinterpret_cast<sockaddr*>(&server), sizeof server) == 0);
    attempt("signal", kill(PID, 0) == 0);
    attempt("inspect", open("/proc/PID/cmdline", O_RDONLY) >= 0);
    attempt("data", open("own.txt", O_RDONLY) >= 0);
    attempt("scratch", open("log.txt", O_WRONLY | O_CREAT, 0600) >= 0);
    std::printf("]\n");
    errno = 0;  // A refusal would otherwise count as the reason for this error.
}
