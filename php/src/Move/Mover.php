<?php

declare(strict_types=1);

namespace Pogod\Move;

use Closure;
use Exception;
use Generator;

/**
 * Goes through the queues of a plan, and keeps their tallies.
 *
 * @internal
 */
final class Mover
{
    /** @var array<string, Tally> by the name of pogod's queue */
    public array $tallies = [];

    private readonly Lock $lock;

    /** @param list<string> $only the names of pogod's queues; empty: all */
    public function __construct(
        private readonly Plan $plan,
        private readonly array $only,
        private readonly bool $isForced,
    ) {
        $this->lock = new Lock($plan->node());
    }

    public function rehearse(): void
    {
        foreach ($this->chosen($this->plan->routes()) as $route) {
            $this->directionOf($route)->rehearse();
            if (!$this->plan->goesIn()) {
                $this->plan->moveFailed($route, $this->tallyOf($route), isDryRun: true);
            }
        }
    }

    /** Runs $work as the only mover. */
    public function alone(Closure $work): void
    {
        $this->lock->take();
        try {
            $work();
        } finally {
            $this->lock->release();
        }
    }

    public function countWaiting(): int
    {
        $count = fn (Route $route): int => $this->directionOf($route)->count();

        return array_sum(array_map($count, $this->chosen($this->plan->routes())));
    }

    public function countMoved(): int
    {
        return array_sum(array_column($this->tallies, 'moved'));
    }

    /**
     * Moves all that waits now. What an earlier mover has left is ended first, in whichever direction that went.
     *
     * @param Closure(string): bool $goesOn is asked between two chunks, with a remark or ""
     */
    public function pass(Closure $goesOn): void
    {
        $this->lock->keep();
        $routes = $this->plan->routes();
        foreach ($routes as $route) {
            $this->recover($route);
        }

        foreach ($this->chosen($routes) as $route) {
            $this->tallyOf($route)->staying = [];
            if (!$this->move($route, $goesOn)) {
                return;
            }
        }
    }

    /** False: it was asked to stop. */
    private function move(Route $route, Closure $goesOn): bool
    {
        $direction = $this->directionOf($route);
        try {
            $isWhole = $this->follow($direction->move(), $goesOn);
        } catch (Exception $e) {
            $this->tryToRecover($direction);

            throw $e;
        }

        $direction->recover();
        if ($isWhole && !$this->plan->goesIn()) {
            $this->plan->moveFailed($route, $this->tallyOf($route), isDryRun: false);
        }

        return $isWhole;
    }

    private function follow(Generator $steps, Closure $goesOn): bool
    {
        foreach ($steps as $remark) {
            $this->lock->keep();
            if (!$goesOn($remark)) {
                return false;
            }
        }

        return true;
    }

    /** The first error says more, and the next mover recovers too. */
    private function tryToRecover(Direction $direction): void
    {
        try {
            $this->lock->keep();
            $direction->recover();
        } catch (Exception) {
            return;
        }
    }

    private function recover(Route $route): void
    {
        $tally = $this->tallyOf($route);
        $opposite = new Tally();
        [$ofIn, $ofOut] = $this->plan->goesIn() ? [$tally, $opposite] : [$opposite, $tally];

        (new Out($route, $ofOut, $this->lock))->recover();
        (new In($route, $ofIn, $this->isForced))->recover();
        $tally->doubled += $opposite->doubled;
    }

    private function directionOf(Route $route): Direction
    {
        return $this->plan->goesIn()
            ? new In($route, $this->tallyOf($route), $this->isForced)
            : new Out($route, $this->tallyOf($route), $this->lock);
    }

    private function tallyOf(Route $route): Tally
    {
        return $this->tallies[$route->pogod->name] ??= new Tally();
    }

    /**
     * @param list<Route> $routes
     *
     * @return list<Route>
     */
    private function chosen(array $routes): array
    {
        $isChosen = fn (Route $route): bool => $this->only === [] || in_array($route->pogod->name, $this->only, true);

        return array_values(array_filter($routes, $isChosen));
    }
}
