// Package isolation checks a history of transactions against an isolation level.
package isolation
