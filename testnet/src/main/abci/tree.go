package main

import (
	"crypto/sha256"
	"fmt"
	"slices"

	dbm "github.com/cometbft/cometbft-db"
)

const (
	leaf = 0 // then the SHA-256 of a key, then its value
	fork = 1 // then the hashes of two children; zeros for an empty one
)

// tree is a Merkle tree whose root is the app hash. The bits of a key's hash lead to its leaf.
// Nodes are stored under their SHA-256 and never change, so every former root can still be read.
type tree struct {
	db    dbm.DB
	fresh map[hash][]byte // not on disk yet
}

func (t tree) node(id hash) ([]byte, error) {
	if node, ok := t.fresh[id]; ok {
		return node, nil
	}
	node, err := t.db.Get(id[:])
	if err == nil && node == nil {
		err = fmt.Errorf("state %s is not here", id)
	}
	return node, err
}

// find returns a key's value, or nil, and the nodes on the way there. They prove either.
func (t tree) find(root hash, key string) (value []byte, proof [][]byte, err error) {
	path := hash(sha256.Sum256([]byte(key)))
	for id := root; id != (hash{}); {
		node, err := t.node(id)
		if err != nil {
			return nil, nil, err
		}
		proof = append(proof, node)
		if node[0] == leaf {
			if hash(node[1:]) == path {
				value = node[33:]
			}
			break
		}
		id = children(node)[bit(path, len(proof)-1)]
	}
	return value, proof, nil
}

// with returns the root after these changes. It does not depend on their order.
func (t tree) with(root hash, changes map[string][]byte) hash {
	leaves := map[hash][]byte{}
	for key, value := range changes {
		leaves[sha256.Sum256([]byte(key))] = value
	}
	return t.insert(root, 0, leaves)
}

func (t tree) insert(id hash, depth int, leaves map[hash][]byte) hash {
	if len(leaves) == 0 {
		return id
	}
	var below [2]hash
	if id != (hash{}) {
		if node := must(t.node(id)); node[0] == fork {
			below = children(node)
		} else if path := hash(node[1:]); leaves[path] == nil {
			below[bit(path, depth)] = id // another key's leaf moves down
		}
	}
	sides := [2]map[hash][]byte{{}, {}}
	for path, value := range leaves {
		if len(leaves) == 1 && below == [2]hash{} {
			return t.add(leaf, path, value)
		}
		sides[bit(path, depth)][path] = value
	}
	return t.add(fork, t.insert(below[0], depth+1, sides[0]), t.insert(below[1], depth+1, sides[1]).Bytes())
}

func (t tree) add(kind byte, first hash, rest []byte) hash {
	node := slices.Concat([]byte{kind}, first[:], rest)
	id := sha256.Sum256(node)
	t.fresh[id] = node
	return id
}

// save writes the new nodes and the newest root at once. After a crash all of a block is there, or nothing.
func (t tree) save(root hash) error {
	batch := t.db.NewBatch()
	defer batch.Close()
	for id, node := range t.fresh {
		if err := batch.Set(id[:], node); err != nil {
			return err
		}
	}
	if err := batch.Set([]byte("root"), root[:]); err != nil {
		return err
	}
	clear(t.fresh)
	return batch.WriteSync()
}

// saved returns the newest root on disk; zeros if there is none.
func (t tree) saved() (root hash) {
	root.SetBytes(must(t.db.Get([]byte("root"))))
	return root
}

func children(node []byte) [2]hash { return [2]hash{hash(node[1:]), hash(node[33:])} }

func bit(path hash, depth int) byte { return path[depth/8] >> (7 - depth%8) & 1 }

// must is for what no transaction can cause. A node with a broken disk has to stop.
func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}
