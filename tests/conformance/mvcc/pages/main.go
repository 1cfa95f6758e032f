// Pages gives seeded sequences of puts, deletes and commits to etcd's backend, which runs bbolt in this process.
//
//	go run ./pages -record ../../golden/pages/sequences.txt.gz   # the sizes, for crates/etcd/bolt/tests/recorded.rs
//	go run ./pages -check DIR                                    # verify the files that that test writes
//
// A line of the recording is `seed N`, or a commit or `defrag` followed by ` = SIZE IN_USE` in pages. A commit is a list of
// operations separated by `; `. bbolt's results depend on map order, so each size is the median of several runs.
package main

import (
	"bytes"
	"compress/gzip"
	"flag"
	"fmt"
	"log"
	"os"
	"path/filepath"
	"slices"
	"time"

	bolt "go.etcd.io/bbolt"
	"go.etcd.io/etcd/server/v3/storage/backend"
	"go.etcd.io/etcd/server/v3/storage/schema"
	"go.uber.org/zap"
)

const (
	sequences = 100
	runs      = 7
	pageSize  = 4096
)

func must[T any](value T, err error) T {
	check(err)
	return value
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func open(path string) backend.Backend {
	cfg := backend.DefaultBackendConfig(zap.NewNop())
	cfg.Path, cfg.BackendFreelistType = path, bolt.FreelistMapType
	cfg.BatchInterval, cfg.BatchLimit = time.Hour, 1<<30
	return backend.New(cfg)
}

func hash(b backend.Backend) uint32 {
	return must(b.Hash(func(_, _ []byte) bool { return false }))
}

// replay returns the size and the size in use after each step, and the hash of the final rows.
func replay(steps []step) (sizes, inUse []int64, sum uint32) {
	dir := must(os.MkdirTemp("", "pages"))
	defer os.RemoveAll(dir)
	b := open(filepath.Join(dir, "db"))
	defer b.Close()
	for _, s := range steps {
		if s.isDefrag() {
			check(b.Defrag())
		} else {
			tx := b.BatchTx()
			tx.LockOutsideApply()
			for _, op := range s {
				op.apply(tx)
			}
			tx.UnsafeCreateBucket(schema.Meta)
			tx.UnsafePut(schema.Meta, schema.MetaConsistentIndexKeyName, make([]byte, 8))
			tx.Unlock()
			b.ForceCommit()
		}
		sizes, inUse = append(sizes, b.Size()/pageSize), append(inUse, b.SizeInUse()/pageSize)
	}
	return sizes, inUse, hash(b)
}

func median(runs [][]int64, i int) int64 {
	var values []int64
	for _, run := range runs {
		values = append(values, run[i])
	}
	slices.Sort(values)
	return values[len(values)/2]
}

func record(path string) {
	var out bytes.Buffer
	z := must(gzip.NewWriterLevel(&out, gzip.BestCompression))
	for seed := 1; seed <= sequences; seed++ {
		steps := generate(seed)
		sizes, inUse := make([][]int64, runs), make([][]int64, runs)
		for run := range runs {
			sizes[run], inUse[run], _ = replay(steps)
		}
		fmt.Fprintln(z, "seed", seed)
		for i, s := range steps {
			fmt.Fprintln(z, s, "=", median(sizes, i), median(inUse, i))
		}
	}
	check(z.Close())
	check(os.WriteFile(path, out.Bytes(), 0o644))
}

// verify runs bbolt's consistency check on a file.
func verify(path string) {
	db := must(bolt.Open(path, 0o600, &bolt.Options{ReadOnly: true, PreLoadFreelist: true}))
	defer db.Close()
	check(db.View(func(tx *bolt.Tx) error {
		for err := range tx.Check() {
			return fmt.Errorf("%s: %w", path, err)
		}
		return nil
	}))
}

// checkFiles verifies SEED.db and SEED-defragmented.db, and compares their rows with bbolt's own.
func checkFiles(dir string) {
	for seed := 1; seed <= sequences; seed++ {
		_, _, want := replay(generate(seed))
		for _, name := range []string{"%d.db", "%d-defragmented.db"} {
			path := filepath.Join(dir, fmt.Sprintf(name, seed))
			verify(path)
			b := open(path)
			if hash(b) != want {
				log.Fatalf("%s: the rows differ", path)
			}
			check(b.Close())
		}
	}
	fmt.Printf("%d files are consistent and have the expected rows\n", 2*sequences)
}

func main() {
	out := flag.String("record", "", "file of the recording")
	dir := flag.String("check", "", "folder of the files to check")
	flag.Parse()
	switch {
	case os.Getpagesize() != pageSize:
		log.Fatal("the recording needs a machine with 4 KiB pages")
	case *out != "":
		record(*out)
	case *dir != "":
		checkFiles(*dir)
	default:
		flag.Usage()
	}
}
