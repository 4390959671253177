// What the page does for a pointer and for the keyboard. Without this script everything can
// still be read, and the boxes at the top still pick protocols.
"use strict";
(() => {
  const hint = document.getElementById("hint");
  let chosen = null; // the group that the keyboard has come to

  // The browser's own hints come late and cannot be had with the keyboard.
  for (const title of document.querySelectorAll(".picture title")) {
    title.parentNode.dataset.hint = title.textContent;
    title.remove();
  }

  const show = (text, x, y) => {
    hint.textContent = text;
    hint.hidden = false;
    const box = hint.getBoundingClientRect();
    hint.style.left = Math.max(4, Math.min(x + 12, innerWidth - box.width - 4)) + "px";
    hint.style.top = (y - box.height - 12 > 0 ? y - box.height - 12 : y + 18) + "px";
  };
  const hide = () => {
    hint.hidden = true;
    chosen?.classList.remove("chosen");
    chosen = null;
  };

  // What can be read in a picture: the innermost groups with a hint, but those not picked.
  const readable = (picture) => {
    const picked = document.querySelector(".pick:checked") !== null;
    return [...picture.querySelectorAll("[data-hint]")].filter((g) =>
      !g.querySelector("[data-hint]") && !g.querySelector(".line") && (!picked || !g.closest(".of") || isPicked(g)));
  };
  const boxOf = (element) => {
    const group = element.closest(".of");
    const tag = group && [...group.classList].find((c) => /^p\d+$/.test(c));
    return tag && document.getElementById("pick-" + tag);
  };
  const isPicked = (element) => boxOf(element)?.checked ?? true;

  // Lines over time have no marks: their values are read off the picture, at the pointer.
  const atTime = (picture, x) => {
    const plot = picture.querySelector("[data-last]");
    if (!plot || plot.querySelector("[data-hint] > .point")) return null; // The few markers of a time series have no hint.
    const d = Object.fromEntries(Object.entries(plot.dataset).map(([name, v]) => [name, Number(v)]));
    const place = x * picture.viewBox.baseVal.width;
    if (place < d.left || place > d.right) return null;
    const rows = [];
    let at = place; // of the value that is nearest
    for (const path of plot.querySelectorAll(".line")) {
      if (document.querySelector(".pick:checked") && !isPicked(path)) continue;
      const points = path.getAttribute("d").slice(1).split(/[ML]/).map((p) => p.split(" ").map(Number));
      const near = points.reduce((a, b) => Math.abs(b[0] - place) < Math.abs(a[0] - place) ? b : a);
      at = near[0];
      const value = (d.bottom - near[1]) / (d.bottom - d.top) * d.most;
      rows.push(path.parentNode.dataset.hint + ": about " + Number(value.toPrecision(3)).toLocaleString("en"));
    }
    const ns = (at - d.left) / (d.right - d.left) * d.last;
    return "after " + Number((ns / 1e6).toPrecision(3)).toLocaleString("en") + " ms\n" + rows.join("\n");
  };

  const distance = (box, x, y) => Math.hypot(Math.max(box.left - x, 0, x - box.right), Math.max(box.top - y, 0, y - box.bottom));
  const point = (e) => {
    const picture = e.target.closest?.(".charts .picture");
    if (!picture) {
      const own = e.target.closest?.("[data-hint]");
      return own ? show(own.dataset.hint, e.clientX, e.clientY) : hide();
    }
    const frame = picture.getBoundingClientRect();
    let text = atTime(picture, (e.clientX - frame.left) / frame.width);
    if (!text) {
      let least = 24; // pixels: what a finger misses by
      for (const group of readable(picture)) {
        const d = distance(group.getBoundingClientRect(), e.clientX, e.clientY);
        if (d < least) [least, text] = [d, group.dataset.hint];
      }
    }
    if (text) show(text, e.clientX, e.clientY);
    else hide();
  };
  document.addEventListener("pointermove", point);
  document.addEventListener("pointerdown", point); // a tap does not move
  document.addEventListener("scroll", hide, { passive: true });

  // A click on what belongs to a protocol picks it, as its box does.
  document.addEventListener("click", (e) => {
    const box = e.target.closest?.(".charts .picture") && boxOf(e.target);
    if (box) box.click();
  });

  // Arrows go from value to value, Enter picks the protocol, Escape ends it.
  for (const picture of document.querySelectorAll(".charts .picture, .switch .picture")) {
    picture.tabIndex = 0;
    picture.addEventListener("blur", hide);
    picture.addEventListener("keydown", (e) => {
      const step = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1 }[e.key];
      if (step) {
        const all = readable(picture);
        if (all.length === 0) return;
        const from = all.indexOf(chosen);
        const next = all[from < 0 ? (step > 0 ? 0 : all.length - 1) : (from + step + all.length) % all.length];
        hide();
        chosen = next;
        chosen.classList.add("chosen");
        const box = chosen.getBoundingClientRect();
        show(chosen.dataset.hint, box.right, box.top);
        e.preventDefault();
      } else if (e.key === "Enter" && chosen) {
        boxOf(chosen)?.click();
      }
    });
  }
  document.addEventListener("keydown", (e) => {
    if (e.key !== "Escape") return;
    hide();
    for (const box of document.querySelectorAll(".pick:checked")) box.checked = false;
  });

  // A link to a run opens the table that it is in.
  const open = () => {
    const target = location.hash && document.getElementById(location.hash.slice(1));
    const details = target && target.closest("details");
    if (details) {
      details.open = true;
      target.scrollIntoView({ block: "center" });
    }
  };
  addEventListener("hashchange", open);
  open();

  // The rule of reports/render/safecsv: text that a spreadsheet would evaluate gets an apostrophe.
  const literal = (text) => /^\s*[-=+@＝＋－＠]/.test(text) && !Number.isFinite(Number(text)) ? "'" + text : text;
  const field = (text) => /[",\r\n]/.test(text) ? '"' + text.replaceAll('"', '""') + '"' : text;
  for (const data of document.querySelectorAll(".data")) {
    const button = document.createElement("button");
    button.textContent = "Save as CSV";
    button.addEventListener("click", () => {
      const rows = [...data.querySelectorAll("tr")].map((row) =>
        [...row.cells].map((c) => field(literal(c.dataset.raw ?? c.textContent.trim()))).join(","));
      const link = document.createElement("a");
      link.href = URL.createObjectURL(new Blob([rows.join("\n") + "\n"], { type: "text/csv" }));
      link.download = data.dataset.file + ".csv";
      link.click();
      setTimeout(() => URL.revokeObjectURL(link.href), 1000);
    });
    data.querySelector("summary").after(button);
  }
})();
