<?php

declare(strict_types=1);

namespace Pogod\Http;

use Closure;
use Pogod\Node\Clock;
use SensitiveParameter;

/**
 * Takes a request from one address to the next, for as long as that is safe.
 *
 * @internal
 */
final class Failover
{
    /** Seconds between two rounds. They double. */
    private const FIRST_PAUSE = 0.02;
    private const LONGEST_PAUSE = 0.5;

    /** The failure that tells most: an answer says more than a dead address. */
    private Refused|Unsent|null $refusal = null;

    /** @param non-empty-list<Address> $addresses */
    public function __construct(
        private readonly array $addresses,
        private readonly Request $request,
        private readonly ?RunningJob $job,
    ) {
    }

    /**
     * @template T
     *
     * @param Closure(Address): T $try it holds the token
     *
     * @return T
     *
     * @throws Refused|Unsent|Lost|Interrupted
     */
    public function run(#[SensitiveParameter] Closure $try): mixed
    {
        $end = Clock::now() + $this->request->patience;

        for ($pause = self::FIRST_PAUSE;; $pause = min(2 * $pause, self::LONGEST_PAUSE)) {
            $end += $this->awaitNode();
            foreach (Ranking::sort($this->addresses) as $address) {
                $start = Clock::now();
                try {
                    return $try($address);
                } catch (Refused | Unsent | Lost $e) {
                    $this->noteFailure($e, $address, Clock::now() - $start);
                }
            }

            if (Clock::now() >= $end) {
                throw $this->request->doubt ?? $this->refusal;
            }
            $this->pause($pause);
        }
    }

    /**
     * Returns the seconds that a job has waited. It does so before its first try too: a push to a node that hangs, or
     * to a balancer without nodes, has an unknown outcome and cannot be repeated.
     */
    private function awaitNode(): float
    {
        $start = Clock::now();
        $this->job?->awaitNode();

        return Clock::now() - $start;
    }

    /** Throws it if there must be no further try. */
    private function noteFailure(Refused|Unsent|Lost $e, Address $address, float $seconds): void
    {
        if (!$e instanceof Lost && $e->isFinal()) {
            throw $e;
        }
        if (count($this->addresses) > 1) {
            Ranking::demote($address, $seconds);
        }

        if ($e instanceof Lost || ($e instanceof Refused && $e->mayHaveTakenPlace())) {
            $this->request->doubt ??= $e;
            if (!$this->request->repeat->isAllowedAfter($e)) {
                throw $e;
            }
        } elseif ($this->refusal === null || $e->getCode() !== 0) {
            $this->refusal = $e;
        }
    }

    private function pause(float $seconds): void
    {
        $hasSlept = time_nanosleep(0, (int) ($seconds * 1e9)) === true;
        $stops = $this->request->stops;
        if ($stops !== null && (!$hasSlept || $stops())) {
            throw new Interrupted();
        }
    }
}
