// Package renew is a server of leases with the bug of etcd 20615: a timer is the rival in a gap.
//
// A renewal checks under the lock that its lease has not expired, and extends it under the lock again.
// If the lease expires in between, the client is promised a lease that is gone.
package renew
