package main

import (
	"bufio"
	"bytes"
	"encoding/binary"
	"fmt"
	"io"
	"net"
	"slices"
	"time"

	"pogod/internal/link"
)

// pogodClient speaks the link, as PHP does: one call outstanding on a connection.
type pogodClient struct{ spec *loadSpec }

func (c *pogodClient) producer(node int) (producer, error) {
	conn, err := dialPogod(c.spec.Nodes[node], link.RoleTool, "peers")
	return &pogodProducer{conn, c.spec.ID, c.spec.Many}, err
}

func (c *pogodClient) consumer(node int) (consumer, error) {
	if c.spec.Batch > 0 {
		conn, err := dialPogod(c.spec.Nodes[node], link.RoleTool, "peers")
		return &pogodBatchConsumer{pogodConn: conn, queue: c.spec.ID, batch: c.spec.Batch}, err
	}
	conn, err := dialPogod(c.spec.Nodes[node], link.RoleWorker, c.spec.ID)
	return &pogodConsumer{pogodConn: conn, queue: c.spec.ID}, err
}

// pogodConn is a connection that keeps its buffers. link.Client allocates one for each answer.
type pogodConn struct {
	conn    net.Conn
	r       *bufio.Reader
	head    [8]byte // of an answer: its length and its code
	in, out []byte
}

func dialPogod(socket string, role link.Role, name string) (*pogodConn, error) {
	conn, err := net.Dial("unix", socket)
	if err != nil {
		return nil, err
	}

	c := &pogodConn{conn: conn, r: bufio.NewReaderSize(conn, readBuffer)}
	if _, err := c.call(c.request(link.Hello).Int(link.Version).Int(int64(role)).String(name)); err != nil {
		_ = conn.Close()
		return nil, err
	}
	return c, nil
}

func (c *pogodConn) request(op link.Op) link.Builder { return link.Request(c.out, op) }

// call returns the body of an answer with code 1. It is valid until the next call.
func (c *pogodConn) call(request link.Builder) (body []byte, err error) {
	if c.out, err = request.Frame(); err != nil {
		return nil, err
	}
	if _, err := c.conn.Write(c.out); err != nil {
		return nil, err
	}

	if _, err := io.ReadFull(c.r, c.head[:]); err != nil {
		return nil, err
	}
	n, code := int(binary.LittleEndian.Uint32(c.head[:]))-4, int32(binary.LittleEndian.Uint32(c.head[4:]))
	if n < 0 || n > link.MaxFrame {
		return nil, link.ErrFrame
	}

	c.in = slices.Grow(c.in[:0], n)[:n]
	if _, err := io.ReadFull(c.r, c.in); err != nil {
		return nil, err
	}
	if code != 1 {
		return nil, fmt.Errorf("code %d: %s", code, c.in)
	}
	return c.in, nil
}

func (c *pogodConn) reserveMany(queue string, wait time.Duration, most int) ([]byte, error) {
	return c.call(c.request(link.ReserveMany).String(queue).Int(wait.Milliseconds()).Int(int64(most)))
}

type pogodProducer struct {
	*pogodConn
	queue string
	many  int
}

func (p *pogodProducer) push(payload []byte) error {
	_, err := p.call(p.request(link.Push).String(p.queue).Bytes(payload).Int(0))
	return err
}

// pushes has many jobs in each call, as pogo_queue_push_many does.
func (p *pogodProducer) pushes(payload func() []byte, done func(begin time.Time)) error {
	var fields []byte
	for {
		begin := time.Now()
		fields = fields[:0]
		for range p.many {
			fields = append(binary.LittleEndian.AppendUint32(fields, uint32(len(filler))), payload()...)
		}
		if _, err := p.call(p.request(link.PushMany).String(p.queue).Bytes(fields).String("")); err != nil {
			return err
		}
		for range p.many {
			done(begin)
		}
	}
}

// pogodConsumer takes one job at a time, as a worker script does.
type pogodConsumer struct {
	*pogodConn
	queue string // its worker has the same name
	id    []byte // of the last delivery
}

func (k *pogodConsumer) next() (jobs int, payload []byte, err error) {
	body, err := k.call(k.request(link.Next).String(k.queue))
	if err != nil {
		return 0, nil, err
	}
	_, message, err := link.ParseDelivery(body)
	if err != nil {
		return 0, nil, err
	}
	k.id, payload, _, err = cutMessage(message)
	return 1, payload, err
}

func (k *pogodConsumer) ack() error {
	_, err := k.call(k.request(link.Ack).String(k.queue).Bytes(k.id))
	return err
}

// pogodBatchConsumer reserves many jobs in one call, and acks them in one.
type pogodBatchConsumer struct {
	*pogodConn
	queue string
	batch int
	acks  []byte // a frame whose fields ack the last deliveries
}

func (k *pogodBatchConsumer) next() (jobs int, payload []byte, err error) {
	var list, id []byte
	for !bytes.Contains(list, idKey) {
		if list, err = k.reserveMany(k.queue, reserveWait, k.batch); err != nil {
			return 0, nil, err
		}
	}

	acks := link.Request(k.acks, link.SettleMany)
	for ; bytes.Contains(list, idKey); jobs++ {
		if id, payload, list, err = cutMessage(list); err != nil {
			return 0, nil, err
		}
		acks = acks.Int(int64(link.Ack)).String(k.queue).Bytes(id).Int(0).String("")
	}
	k.acks, err = acks.Frame()
	return jobs, payload, err
}

func (k *pogodBatchConsumer) ack() error {
	const head = 5 // of a frame: its length and its operation
	_, err := k.call(k.request(link.SettleMany).Bytes(k.acks[head:]))
	return err
}

var idKey, payloadKey, quote = []byte(`"id":"`), []byte(`"payload":"`), []byte(`"`)

// cutMessage reads the first message in a JSON text. The load's payloads have nothing that JSON escapes.
func cutMessage(text []byte) (id, payload, rest []byte, err error) {
	_, rest, _ = bytes.Cut(text, idKey)
	id, rest, _ = bytes.Cut(rest, quote)
	_, rest, _ = bytes.Cut(rest, payloadKey)
	payload, rest, _ = bytes.Cut(rest, quote)
	if len(payload) != len(filler) {
		return nil, nil, nil, fmt.Errorf("no id with a payload after it in %s", text)
	}
	return id, payload, rest, nil
}
