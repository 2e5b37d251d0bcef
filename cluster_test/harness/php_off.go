//go:build !php

package harness

const withPHP = false
