<?php

declare(strict_types=1);

namespace Pogod\Symfony\Messenger;

use Pogod\Client;
use Pogod\Symfony\Outbox\Stores;
use Symfony\Component\Messenger\Transport\Receiver\KeepaliveReceiverInterface;
use Symfony\Component\Messenger\Transport\Serialization\SerializerInterface;
use Symfony\Component\Messenger\Transport\TransportFactoryInterface;

/**
 * Makes the transports `pogod://QUEUE`.
 *
 * @internal
 */
final class TransportFactory implements TransportFactoryInterface
{
    /** @var array<string, true> */
    private array $made = [];

    public function __construct(
        private readonly Client $client,
        private readonly Deliveries $deliveries,
        private readonly RetryGuard $retries,
        private readonly ?Stores $outboxes = null,
        private readonly ?Deduplication $deduplication = null,
    ) {
    }

    /** @param array<string, mixed> $options */
    public function createTransport(string $dsn, array $options, SerializerInterface $serializer): Transport
    {
        $class = interface_exists(KeepaliveReceiverInterface::class) ? KeepaliveTransport::class : Transport::class;
        $queue = new Queue($this->client->node(), new Settings($dsn, $options), $this->outboxes, $this->deduplication);
        $this->made[$options['transport_name'] ?? ''] = true;

        return new $class($queue, $this->deliveries, $this->retries, $serializer);
    }

    /** @param array<string, mixed> $options */
    public function supports(string $dsn, array $options): bool
    {
        return str_starts_with($dsn, Settings::SCHEME);
    }

    /** @return list<string> Messenger's names for the transports that were made so far */
    public function names(): array
    {
        return array_map(strval(...), array_keys($this->made));
    }
}
