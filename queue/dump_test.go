package queue_test

import (
	"os"

	"pogod/queue/queuetest"

	bolt "go.etcd.io/bbolt"
)

// dump returns every key and value of a closed data file, a line each. An empty
// bucket has no line: whether one was made depends on who looked.
func dump(t queuetest.Tester, path string) []byte {
	t.Helper()
	db, err := bolt.Open(path, 0o600, &bolt.Options{ReadOnly: true})
	if err != nil {
		t.Fatalf("%v", err)
	}
	defer db.Close()
	var out []byte
	err = db.View(func(tx *bolt.Tx) error {
		return tx.ForEach(func(name []byte, b *bolt.Bucket) error {
			out = dumpBucket(out, string(name), b)
			return nil
		})
	})
	if err != nil {
		t.Fatalf("%v", err)
	}
	return out
}

func dumpBucket(out []byte, path string, b *bolt.Bucket) []byte {
	_ = b.ForEach(func(k, v []byte) error {
		if v == nil {
			out = dumpBucket(out, path+"/"+hexOf(k), b.Bucket(k))
			return nil
		}
		out = append(out, path+" "+hexOf(k)+" = "+hexOf(v)+"\n"...)
		return nil
	})
	return out
}

func hexOf(b []byte) string {
	const digits = "0123456789abcdef"
	s := make([]byte, 0, 2*len(b))
	for _, c := range b {
		s = append(s, digits[c>>4], digits[c&15])
	}
	return string(s)
}

func remove(path string) { _ = os.Remove(path) }
