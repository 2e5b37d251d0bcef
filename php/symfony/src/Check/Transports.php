<?php

declare(strict_types=1);

namespace Pogod\Symfony\Check;

use Pogod\Check\Backlog;
use Pogod\Symfony\Messenger\Dsn;
use Pogod\Symfony\Move\MessagesTable;
use Psr\Container\ContainerInterface;
use Symfony\Component\Messenger\Bridge\Doctrine\Transport\DoctrineTransport;
use Symfony\Component\Messenger\Transport\Receiver\MessageCountAwareInterface;
use Symfony\Component\Messenger\Transport\TransportInterface;

/**
 * Messenger's transports, and what is sent to them. TransportsPass gives it their configuration.
 *
 * @internal
 */
final class Transports
{
    /** The guide gives this ending to the name of a former transport. */
    public const OLD = '_old';

    /**
     * @param array<array-key, array{string, array<string, mixed>}> $settings    the DSN and the options, by name
     * @param array<string, list<string>>                           $routing     the transports, by class of message
     * @param list<string>                                          $forFailures the failure transports
     */
    public function __construct(
        private readonly ?ContainerInterface $services,
        private readonly array $settings = [],
        private readonly array $routing = [],
        public readonly array $forFailures = [],
    ) {
    }

    /** The name that a former transport had before the move. */
    public static function withoutOld(string $name): string
    {
        return str_ends_with($name, self::OLD) ? substr($name, 0, -strlen(self::OLD)) : $name;
    }

    /** @return list<string> */
    public function names(): array
    {
        return array_map(strval(...), array_keys($this->settings));
    }

    public function get(string $name): TransportInterface
    {
        // @mago-expect analysis:possible-method-access-on-null without services, there are no names
        return $this->services->get($name);
    }

    /** @return array<array-key, string> the queue of each transport of pogod */
    public function queues(): array
    {
        $queues = [];
        foreach ($this->settings as $name => [$dsn, $options]) {
            if (str_starts_with(Dsn::unwrap($dsn), Dsn::SCHEME)) {
                $queues[$name] = (new Dsn(Dsn::unwrap($dsn), $options))->queue;
            }
        }

        return $queues;
    }

    /** @return list<string> those that keep their messages in another system */
    public function others(): array
    {
        $keeps = fn (string $name): bool => !preg_match('~\b(sync|in-memory|schedule)://~', $this->settings[$name][0]);

        return array_values(array_filter(array_diff($this->names(), array_keys($this->queues())), $keeps));
    }

    /** The connection of a Doctrine transport, and null for any other. */
    public function databaseOf(string $name): ?string
    {
        return preg_match('~\bdoctrine://([\w.-]+)~', $this->settings[$name][0], $found) ? $found[1] : null;
    }

    /** @return list<string> the classes that the routing sends to a transport */
    public function routedTo(string $name): array
    {
        return array_keys(array_filter($this->routing, static fn (array $to): bool => in_array($name, $to, true)));
    }

    /** Null unless it is Doctrine's. */
    public function tableOf(string $name): ?MessagesTable
    {
        $transport = $this->databaseOf($name) === null ? null : $this->get($name);

        return $transport instanceof DoctrineTransport ? new MessagesTable($transport) : null;
    }

    /** Counts the messages that are left in a transport of another system. */
    public function count(string $name): int
    {
        $table = $this->tableOf($name);
        $transport = $this->get($name);

        return match (true) {
            $table !== null => Backlog::count($table, $table->queueName),
            $transport instanceof MessageCountAwareInterface => $transport->getMessageCount(),
            default => 0,
        };
    }

    /** It is the same for two transports of which one consumer takes the messages. */
    public function placeOf(string $name): string
    {
        $table = $this->tableOf($name);

        return $table === null ? serialize($this->settings[$name]) : "{$table->place()} $table->queueName";
    }
}
