package main

import (
	"bufio"
	"fmt"
	"io"
	"net"
	"slices"
	"strconv"
	"time"
)

// redisClient speaks RESP2 over a unix socket.
type redisClient struct {
	spec      *loadSpec
	consumers int // so far; each needs a name of its own
}

func (c *redisClient) producer(node int) (producer, error) {
	conn, err := dialRedis(c.spec.Nodes[node])
	return &redisProducer{conn, c.spec.ID, c.spec.Depth}, err
}

func (c *redisClient) consumer(node int) (consumer, error) {
	c.consumers++
	conn, err := dialRedis(c.spec.Nodes[node])
	return &redisConsumer{redisConn: conn, stream: c.spec.ID, read: []string{
		"XREADGROUP", "GROUP", redisGroup, fmt.Sprint(c.consumers), "COUNT", fmt.Sprint(max(c.spec.Batch, 1)),
		"BLOCK", fmt.Sprint(reserveWait.Milliseconds()), "STREAMS", c.spec.ID, ">",
	}}, err
}

// redisConn is a connection that keeps its buffers.
type redisConn struct {
	conn    net.Conn
	r       *bufio.Reader
	in, out []byte
	values  [][]byte // of the last answer
}

func dialRedis(socket string) (*redisConn, error) {
	conn, err := net.Dial("unix", socket)
	if err != nil {
		return nil, err
	}
	return &redisConn{conn: conn, r: bufio.NewReaderSize(conn, readBuffer)}, nil
}

// command adds a command to those that the next call of answer sends. Its arguments are words, then values.
func (c *redisConn) command(words []string, values ...[]byte) {
	c.out = appendLength(c.out, '*', len(words)+len(values))
	for _, w := range words {
		c.out = appendBulk(c.out, w)
	}
	for _, v := range values {
		c.out = appendBulk(c.out, v)
	}
}

func appendLength(b []byte, kind byte, n int) []byte {
	return append(strconv.AppendInt(append(b, kind), int64(n), 10), "\r\n"...)
}

func appendBulk[T string | []byte](b []byte, value T) []byte {
	return append(append(appendLength(b, '$', len(value)), value...), "\r\n"...)
}

// answer returns the values of the next answer as a flat list, which is valid until the next call.
// Commands wait while answers are buffered, so that those of a pipeline share a write.
func (c *redisConn) answer() ([][]byte, error) {
	if c.r.Buffered() == 0 {
		if _, err := c.conn.Write(c.out); err != nil {
			return nil, err
		}
		c.out = c.out[:0]
	}

	c.in, c.values = c.in[:0], c.values[:0]
	for left := 1; left > 0; left-- {
		elements, err := c.readValue()
		if err != nil {
			return nil, err
		}
		left += elements
	}
	return c.values, nil
}

// readValue adds a value to c.values, or reads the head of an array and returns its length.
func (c *redisConn) readValue() (elements int, err error) {
	line, err := c.r.ReadSlice('\n')
	if err != nil {
		return 0, err
	}
	if len(line) < 3 || line[0] == '-' {
		return 0, fmt.Errorf("redis answered %q", line)
	}

	kind, text, start := line[0], line[1:len(line)-2], len(c.in)
	if kind == '+' || kind == ':' {
		c.in = append(c.in, text...)
		c.values = append(c.values, c.in[start:])
		return 0, nil
	}

	n, err := strconv.Atoi(string(text))
	if err != nil || kind == '*' || n < 0 { // a length of -1 is null
		return max(n, 0), err
	}
	c.in = slices.Grow(c.in, n+2)[:start+n+2]
	c.values = append(c.values, c.in[start:start+n])
	_, err = io.ReadFull(c.r, c.in[start:])
	return 0, err
}

type redisProducer struct {
	*redisConn
	stream string
	depth  int
}

func (p *redisProducer) add(payload []byte) { p.command([]string{"XADD", p.stream, "*", "p"}, payload) }

func (p *redisProducer) push(payload []byte) error {
	p.add(payload)
	_, err := p.answer()
	return err
}

// pushes is a pipeline: each answer makes room for another push.
func (p *redisProducer) pushes(payload func() []byte, done func(begin time.Time)) error {
	begun := make([]time.Time, p.depth)
	for i := 0; ; i++ {
		if i >= p.depth {
			if _, err := p.answer(); err != nil {
				return err
			}
			done(begun[i%p.depth])
		}
		begun[i%p.depth] = time.Now()
		p.add(payload())
	}
}

type redisConsumer struct {
	*redisConn
	stream string
	read   []string // the command that takes jobs
	ids    [][]byte // of the last deliveries
}

func (k *redisConsumer) next() (jobs int, payload []byte, err error) {
	var values [][]byte
	for len(values) == 0 {
		k.command(k.read)
		if values, err = k.answer(); err != nil {
			return 0, nil, err
		}
	}

	// After the stream's name, each entry has its id, the name of its field, and the payload.
	k.ids = k.ids[:0]
	for entry := range slices.Chunk(values[1:], 3) {
		if len(entry) != 3 || len(entry[2]) != len(filler) {
			return 0, nil, fmt.Errorf("no id with a payload in %q", entry)
		}
		k.ids, payload = append(k.ids, entry[0]), entry[2]
	}
	return len(k.ids), payload, nil
}

func (k *redisConsumer) ack() error {
	k.command([]string{"XACK", k.stream, redisGroup}, k.ids...)
	values, err := k.answer()
	if err == nil && (len(values) != 1 || string(values[0]) != strconv.Itoa(len(k.ids))) {
		err = fmt.Errorf("XACK of %d entries answered %q", len(k.ids), values)
	}
	return err
}
