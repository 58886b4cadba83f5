# The image of kubernetes.yaml. Build it in the root of your module:
#
#	docker build --build-arg PACKAGE=./raft --build-arg FUZZ=FuzzCluster -t registry.example.com/raft-fuzz .
FROM golang:1.27-bookworm AS build
RUN go install github.com/ijongo/ijongo/cmd/ijongo@latest
ARG PACKAGE=./... FUZZ=
WORKDIR /src
COPY . .
RUN ijongo bundle -o /bundle -run "$FUZZ" "$PACKAGE"

FROM debian:bookworm-slim
COPY --from=build /etc/ssl/certs/ca-certificates.crt /etc/ssl/certs/
COPY --from=build /bundle /bundle
