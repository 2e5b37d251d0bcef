<?php

declare(strict_types=1);

namespace Pogod\Move;

use Closure;
use Exception;

/**
 * Goes through the queues of a plan, and keeps their tallies.
 *
 * @internal
 */
final class Mover
{
    /** The jobs of an application that still dispatches to the old place would never end. */
    private const MOST_PASSES = 5;

    /** A search for queues is slow in a large Redis. So a watch waits this many times as long before the next. */
    private const SEARCH_SHARE = 30;

    /** @var array<string, Tally> by the name of pogod's queue */
    public array $tallies = [];

    private readonly Lock $lock;

    /** @var list<Route> */
    private array $routes = [];

    private float $searchAt = 0.0;

    /** @param list<string> $only the names of pogod's queues; empty: all */
    public function __construct(
        private readonly MovePlan $plan,
        private readonly array $only,
        private readonly bool $isForced,
    ) {
        $this->lock = new Lock($plan->node);
    }

    public function rehearse(): void
    {
        foreach ($this->search() as $route) {
            $this->directionOf($route)->rehearse();
            $this->directionOf($route)->noteHeld();
            $this->moveFailed($route, isDryRun: true);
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

        return array_sum(array_map($count, $this->search()));
    }

    public function countMoved(): int
    {
        return array_sum(array_column($this->tallies, 'moved'));
    }

    /**
     * Repeats the pass until one finds nothing, because a job that runs meanwhile may dispatch to any queue.
     *
     * @param Closure(string): bool $goesOn see pass()
     */
    public function drain(Closure $goesOn): void
    {
        for ($passes = 0; $passes < self::MOST_PASSES; $passes++) {
            $before = $this->countMoved();
            $isWhole = $this->pass($goesOn);
            $left = $this->takeStock();
            if (!$isWhole || ($left === 0 && $this->countMoved() === $before)) {
                return;
            }
        }
    }

    /** Tells the tallies what the old place has now. Returns how many of its jobs could still move. */
    public function takeStock(): int
    {
        foreach ($this->tallies as $tally) {
            $tally->left = $tally->running = $tally->overdue = 0;
        }
        foreach ($this->search() as $route) {
            $direction = $this->directionOf($route);
            $tally = $this->tallyOf($route);
            $tally->left = max(0, $direction->count() - $tally->countStaying());
            $direction->noteHeld();
        }

        return array_sum(array_column($this->tallies, 'left'));
    }

    /**
     * Moves all that waits now. What an earlier mover has left is ended first, in whichever direction that went.
     *
     * @param Closure(string): bool $goesOn is asked between two chunks, with a remark or ""
     *
     * @return bool false: it was asked to stop
     */
    public function pass(Closure $goesOn): bool
    {
        $this->lock->keep();
        $losses = $this->lock->losses;
        $routes = microtime(true) < $this->searchAt ? $this->routes : $this->search();
        foreach ($routes as $route) {
            $this->lock->keep();
            $this->recover($route);
        }

        foreach ($this->tallies as $tally) {
            $tally->staying = [];
        }
        foreach ($routes as $route) {
            $this->lock->keep();
            if ($this->lock->losses > $losses) {
                $this->recover($route);
            }
            if (!$this->move($route, $goesOn)) {
                return false;
            }
        }

        return true;
    }

    /** @return list<Route> */
    private function search(): array
    {
        $isChosen = fn (Route $route): bool => $this->only === [] || in_array($route->pogod->name, $this->only, true);

        $start = microtime(true);
        $this->routes = array_values(array_filter($this->plan->routes(), $isChosen));
        $this->searchAt = $start + (microtime(true) - $start) * self::SEARCH_SHARE;

        return $this->routes;
    }

    private function moveFailed(Route $route, bool $isDryRun): void
    {
        if (!$this->plan->goesIn) {
            $this->plan->moveFailed($route, $this->tallyOf($route), $this->lock, $isDryRun);
        }
    }

    /** False: it was asked to stop. */
    private function move(Route $route, Closure $goesOn): bool
    {
        $direction = $this->directionOf($route);
        try {
            $isWhole = $this->follow($direction, $this->tallyOf($route), $goesOn);
        } catch (Exception $e) {
            $this->tryToRecover($direction);

            throw $e;
        }

        $direction->recover();
        if ($isWhole) {
            $this->moveFailed($route, isDryRun: false);
        }

        return $isWhole;
    }

    /** Jobs that keep coming are left to the next pass, or the other queues would never have their turn. */
    private function follow(Direction $direction, Tally $tally, Closure $goesOn): bool
    {
        $enough = $tally->moved + $direction->count() + Chunk::MOST_JOBS;
        foreach ($direction->move() as $remark) {
            $wasAlone = $this->lock->keep();
            if (!$goesOn($remark)) {
                return false;
            }
            if ($tally->moved > $enough || !$wasAlone) { // what another mover has left must be ended first
                break;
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
        if ($route->obstacle !== null) {
            return;
        }

        $tally = $this->tallyOf($route);
        $opposite = new Tally();
        [$ofIn, $ofOut] = $this->plan->goesIn ? [$tally, $opposite] : [$opposite, $tally];

        (new Out($route, $ofOut, $this->lock, $this->isForced))->recover();
        (new In($route, $ofIn, $this->lock, $this->isForced))->recover();
        $tally->doubled += $opposite->doubled;
    }

    private function directionOf(Route $route): Direction
    {
        $tally = $this->tallyOf($route);
        $direction = $this->plan->goesIn
            ? new In($route, $tally, $this->lock, $this->isForced)
            : new Out($route, $tally, $this->lock, $this->isForced);

        return $route->obstacle === null ? $direction : new Blocked($direction, $tally, $route->obstacle);
    }

    private function tallyOf(Route $route): Tally
    {
        return $this->tallies[$route->pogod->name] ??= new Tally();
    }
}
