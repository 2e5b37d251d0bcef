<?php

declare(strict_types=1);

namespace Pogod\Laravel\Move;

use Pogod\Laravel\Node;
use Pogod\Laravel\Settings\QueueConfig;
use Pogod\Laravel\Settings\Replaced;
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
        parent::__construct(Node::gateway(), goesIn: QueueConfig::isPogod($to));
        $this->payloads = new LaravelPayloads();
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
        (new FailedJobsOut($this->from, Replaced::lasting($this->to)))->move($route->pogod, $tally, $lock, $isDryRun);
    }

    /** Says how new jobs can still get into pogod. For the way in, pogod:check has the advice. */
    public function advice(): string
    {
        $name = Replaced::present($this->to);
        $default = config('queue.default');

        return match (true) {
            $this->goesIn => '',
            Replaced::lasting($this->to) !== $this->to => "The connection [$name] still leads to pogod. Remove it from "
                . Replaced::VARIABLE . ', run queue:restart, and repeat the move.',
            $name !== $this->to => "The connection [$name] still leads to pogod. Restore it in config/queue.php.",
            QueueConfig::isPogod($default) => "New jobs still go to pogod, by the default connection [$default].",
            QueueConfig::isPogod('pogod') => 'If your code, a chain or a batch names the connection [pogod], its jobs '
                . 'still go to the node. `pogod help docs/moving.md` shows how to change that.',
            default => '',
        };
    }

    private function routeOf(string $name): Route
    {
        return new Route($this->store, $name, new NodeQueue($this->node, $name), $this->payloads);
    }
}
