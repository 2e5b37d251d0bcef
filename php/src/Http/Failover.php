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

    /** When a node or a proxy has first failed it. A try that has reached neither does not count. */
    private ?float $failedAt = null;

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
     *
     * @mago-expect analysis:missing-return-statement the loop ends only by a return or a throw
     */
    public function run(#[SensitiveParameter] Closure $try): mixed
    {
        $begun = Clock::now();

        for ($pause = self::FIRST_PAUSE;; $pause = min(2 * $pause, self::LONGEST_PAUSE)) {
            $begun += $this->awaitNode();
            foreach (Ranking::sort($this->addresses) as $address) {
                $start = Clock::now();
                try {
                    return $try($address);
                } catch (Refused | Unsent | Lost $e) {
                    $roundEnded = Clock::now();
                    $this->noteFailure($e, $address, $roundEnded - $start);
                }
            }

            if ($this->job !== null && $pause === self::FIRST_PAUSE) { // its first round may have met the outage
                $begun = $roundEnded;
            }
            if ($roundEnded >= $this->endFrom($begun)) {
                // @mago-expect analysis:invalid-throw each failure has set one of them
                throw $this->request->doubt ?? $this->refusal;
            }
            $this->pause($pause);
        }
    }

    /** After that time, no round begins. */
    private function endFrom(float $begun): float
    {
        $request = $this->request;
        $isWrongSetting = $this->refusal instanceof Unsent && !in_array($this->refusal->getCode(), [0, 503], true);
        $mayPass = $request->doubt !== null || !($isWrongSetting || $this->addresses[0]->isSocket());
        $ofPage = $mayPass ? min(($this->failedAt ?? $begun) + $request->grace, $begun + $request->timeout) : $begun;

        return max($begun + $request->patience, $ofPage);
    }

    /** Returns the seconds that a job has waited. Unlike those of its tries, they do not count against its time. */
    private function awaitNode(): float
    {
        $start = Clock::now();
        $this->job?->awaitNode();

        return Clock::now() - $start;
    }

    /** Throws if there must be no further try. */
    private function noteFailure(Refused|Unsent|Lost $e, Address $address, float $seconds): void
    {
        if ($this->leavesDoubt($e)) {
            // @mago-expect analysis:invalid-throw leavesDoubt() has tested it
            throw $this->request->doubt;
        }
        if (!$e instanceof Lost && $e->isFinal()) {
            throw $e;
        }
        if (count($this->addresses) > 1) {
            Ranking::demote($address, $seconds);
        }

        $isDead = $e instanceof Unsent && $e->getCode() === 0;
        $this->failedAt ??= $isDead ? null : Clock::now();
        if ($e instanceof Lost || ($e instanceof Refused && $e->mayHaveTakenPlace())) {
            $this->request->doubt ??= $e;
            if ($this->request->repeat === Repeat::Never) {
                throw $e;
            }
        } elseif ($this->refusal === null || !$isDead) {
            $this->refusal = $e;
        }
    }

    /** Whether a repeat has shown that nobody can tell what became of its first try. An older node answers 404. */
    private function leavesDoubt(Refused|Unsent|Lost $e): bool
    {
        return $this->request->repeat === Repeat::Numbered && $this->request->doubt !== null && match ($e::class) {
            Refused::class => $e->isFinal() && $e->mayHaveTakenPlace(),
            Unsent::class => $e->isFinal() || (!$e->isOfProxy && $e->getCode() === 404),
            Lost::class => false,
        };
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
