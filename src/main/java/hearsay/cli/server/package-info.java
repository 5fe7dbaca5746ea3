/// Commands that run a standalone node, run a discovery server or create TLS certificates.
package hearsay.cli.server;
