package netsim

// Message is the 0.1 name of [Parcel].
//
// Deprecated: Use [Parcel].
type Message = Parcel
