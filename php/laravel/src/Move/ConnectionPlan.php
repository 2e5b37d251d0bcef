<?php

declare(strict_types=1);

namespace Pogod\Laravel\Move;

use Pogod\Laravel\Node;
use Pogod\Laravel\Queue\Connector;
use Pogod\Move\Lock;
use Pogod\Move\MovePlan;
use Pogod\Move\NodeQueue;
use Pogod\Move\OtherQueue;
use Pogod\Move\Route;
use Pogod\Move\Tally;
use RuntimeException;

/**
 * A move between two connections of config/queue.php. Each queue keeps its name.
 *
 * @internal
 */
final class ConnectionPlan extends MovePlan
{
    private readonly LaravelPayloads $payloads;

    /** @param OtherQueue $store of the connection that is not pogod's */
    public function __construct(
        private readonly string $from,
        private readonly string $to,
        private readonly OtherQueue $store,
    ) {
        parent::__construct(Node::gateway(), goesIn: Connector::drives($to));
        $this->payloads = new LaravelPayloads($to);
    }

    /** A queue of pogod that is paused may have been left so by a mover. */
    public function routes(): array
    {
        $names = $this->store->queues();
        foreach ($this->node->figures(null, RuntimeException::class) as $queue) {
            $jobs = $queue['pending'] + $queue['delayed'] + $queue['reserved'] + $queue['failed'];
            if ($queue['paused'] || (!$this->goesIn && $jobs > 0)) {
                $names[] = $queue['queue'];
            }
        }

        return array_map($this->routeOf(...), array_values(array_unique($names)));
    }

    public function moveFailed(Route $route, Tally $tally, Lock $lock, bool $isDryRun): void
    {
        (new FailedJobsOut($this->from, $this->to))->move($route->pogod, $tally, $lock, $isDryRun);
    }

    /** A second connection of pogod has got the old name already. */
    public function advice(): string
    {
        $ours = array_filter(array_keys((array) config('queue.connections')), Connector::drives(...));
        $hasGivenItsName = $this->goesIn ? count($ours) > 1 : !in_array('pogod', $ours, true);
        if ($hasGivenItsName) {
            return '';
        }

        return "A chain, a batch or a failed job that names the connection [$this->from] still dispatches to it. "
            . 'docs/moving.md shows how to make that name lead to the moved jobs.';
    }

    private function routeOf(string $name): Route
    {
        return new Route($this->store, $name, new NodeQueue($this->node, $name), $this->payloads);
    }
}
