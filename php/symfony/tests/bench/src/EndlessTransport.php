<?php

namespace App;

use Symfony\Component\Messenger\Envelope;
use Symfony\Component\Messenger\Transport\Serialization\PhpSerializer;
use Symfony\Component\Messenger\Transport\Serialization\SerializerInterface;
use Symfony\Component\Messenger\Transport\TransportFactoryInterface;
use Symfony\Component\Messenger\Transport\TransportInterface;

/** Decodes one message again and again, so a worker pays only for Messenger. Its acks are the size of a file. */
final class EndlessTransport implements TransportInterface, TransportFactoryInterface
{
    private const NOTE_EVERY = 16;

    private readonly PhpSerializer $serializer;
    private readonly array $encoded;
    private mixed $file = null;
    private int $acks = 0;

    public function __construct()
    {
        $this->serializer = new PhpSerializer();
        $this->encoded = $this->serializer->encode(new Envelope(new Nothing(str_repeat('x', 256))));
    }

    public function supports(string $dsn, array $options): bool
    {
        return str_starts_with($dsn, 'endless://');
    }

    public function createTransport(string $dsn, array $options, SerializerInterface $serializer): TransportInterface
    {
        return $this;
    }

    public function send(Envelope $envelope): Envelope
    {
        $this->serializer->encode($envelope);

        return $envelope;
    }

    public function get(int $fetchSize = 1): iterable
    {
        return [$this->serializer->decode($this->encoded)];
    }

    public function ack(Envelope $envelope): void
    {
        if (++$this->acks % self::NOTE_EVERY === 0) {
            ftruncate($this->file ??= fopen('var/acks-' . getmypid(), 'w'), $this->acks);
        }
    }

    public function reject(Envelope $envelope): void
    {
    }
}
