<?php

declare(strict_types=1);

namespace Pogod\Symfony\Move;

use InvalidArgumentException;
use Pogod\Move\Lock;
use Pogod\Move\MovePlan;
use Pogod\Move\NodeQueue;
use Pogod\Move\Route;
use Pogod\Move\Tally;
use Pogod\Node\Gateway;
use Pogod\Symfony\Messenger\Transport;
use Symfony\Component\Messenger\Bridge\Doctrine\Transport\DoctrineTransport;

/**
 * A move between a transport of pogod and one of Doctrine. Each has one queue.
 *
 * @internal
 */
final class TransportPlan extends MovePlan
{
    private readonly Route $route;

    public function __construct(Gateway $node, object $from, object $to)
    {
        parent::__construct($node, goesIn: $to instanceof Transport);
        [$ours, $other] = $this->goesIn ? [$to, $from] : [$from, $to];
        if (!$ours instanceof Transport || !$other instanceof DoctrineTransport) {
            throw new InvalidArgumentException('One of the two transports must be pogod://, and the other doctrine://. '
                . 'To empty any other transport, let messenger:consume take from it.');
        }

        $table = new MessagesTable($other);
        $queue = new NodeQueue($node, $ours->dsn()->queue);
        $this->route = new Route($table, $table->queueName, $queue, new MessengerPayloads($ours->dsn()->timeout));
    }

    public function routes(): array
    {
        return [$this->route];
    }

    /** Doctrine has no place for them but the failure transport, and they leave with their copies in that. */
    public function moveFailed(Route $route, Tally $tally, Lock $lock, bool $isDryRun): void
    {
        $failed = $route->pogod->figures()['failed'];
        if ($failed > 0) {
            $tally->stays('it has failed. Move the failure transport first, or retry it in pogod', count: $failed);
        }
    }

    public function advice(): string
    {
        return '';
    }
}
