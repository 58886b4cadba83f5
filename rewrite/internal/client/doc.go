// Package client tells package calls of the runtime what reflection cannot: the names of a client's
// parameters, the constants of its types, and the functions that make its options.
//
// [Find] finds the clients of a harness, by the type of what is assigned to calls.Client.Connect.
// [Source] walks the types that their methods take and return, and writes a file that declares
// them. That file is made for each build, so it cannot go stale.
//
// Methods and functions are taken only from the client's own project: the packages whose paths
// begin with the same host and owner. So a gRPC client gets no grpc.CallOption.
package client
