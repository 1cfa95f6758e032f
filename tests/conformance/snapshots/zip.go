//go:build ignore

// Compresses standard input with the library and settings of k3s's --etcd-snapshot-compress (pkg/etcd/snapshot.go):
// one deflated entry with a timestamp, whose sizes and checksum follow it in a data descriptor.
package main

import (
	"archive/zip"
	"io"
	"log"
	"os"
	"time"
)

func main() {
	archive := zip.NewWriter(os.Stdout)
	header := zip.FileHeader{Name: "on-demand-server-1767225600", Method: zip.Deflate, Modified: time.Unix(1767225600, 0).UTC()}
	header.SetMode(0o600)
	entry, err := archive.CreateHeader(&header)
	if err == nil {
		_, err = io.Copy(entry, os.Stdin)
	}
	if err == nil {
		err = archive.Close()
	}
	if err != nil {
		log.Fatal(err)
	}
}
