//go:build tools

// Package tools imports the module whose test data suites.sh reads, so that go.mod pins it.
package tools

import _ "github.com/anishathalye/porcupine"
