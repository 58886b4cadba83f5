package gocode

import "regexp"

// IsUtility reports whether an import path is that of a library whose states are not those of a protocol:
// formats, transports, telemetry, errors, geometry, command lines, and the clients of clouds.
// Each has states in plenty.
func IsUtility(path string) bool { return utility.MatchString(path) }

var utility = regexp.MustCompile(`(?i)^(golang\.org/x|google\.golang\.org|cloud\.google\.com|go\.opentelemetry\.io|modernc\.org)/|` +
	`json|yaml|toml|xml|protobuf|msgpack|codec|encoding|compress|crypto|pars(e|er|ing)\b|template|regexp|openapi|` +
	`grpc|http2|httprouter|gorilla/mux|go-chi|websocket|logr|zerolog|logging|hclog|metrics|telemetry|tracing|client_golang|sdk|azure|` +
	`sentry|redact|go-kit/log|` +
	`\b(hcl|cbor|csv|msgp|zstd|lz4|snappy|brotli|jwt|dns|zap|[gk]log|go-log|log15|p?flags?|cli|cobra|viper|kingpin|term|aws|errors|geo)\b`)
