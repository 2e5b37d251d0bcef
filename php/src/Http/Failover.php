<?php

declare(strict_types=1);

namespace Pogod\Http;

use Closure;
use Pogod\Answers\Clock;
use SensitiveParameter;

/**
 * Takes a request from one address to the next, for as long as that is safe. A try that is silent stays open beside
 * the later ones, and the first answer counts.
 *
 * @internal
 */
final class Failover
{
    /** Seconds between two rounds. They double. */
    private const FIRST_PAUSE = 0.02;
    private const LONGEST_PAUSE = 0.5;

    /** Seconds between two looks at the open tries. */
    private const LOOK_EVERY = 0.002;

    /** The failure that tells most: an answer says more than a dead address. */
    private Refused|Unsent|null $refusal = null;

    /** When a node or a proxy has first failed it. A try that has reached neither does not count. */
    private ?float $failedAt = null;

    /** Null until a try is silent, which few ever are. */
    private ?OpenTries $open = null;

    /** The cluster cannot decide a repeat, so only the open tries can still succeed. */
    private bool $areRepeatsFutile = false;

    /**
     * @param non-empty-list<Address> $addresses
     * @param Closure(Address, float, bool): (array{int, string, string}|OpenTry) $send see Connection::ask()
     * @param Closure(Address, int, string, string): array $read gets status, body and head, and may refuse them
     */
    public function __construct(
        private readonly array $addresses,
        private readonly Request $request,
        private readonly ?RunningJob $job,
        #[SensitiveParameter] private readonly Closure $send,
        private readonly Closure $read,
    ) {
    }

    /** @throws Refused|Unsent|Lost|Interrupted */
    public function run(): array
    {
        try {
            // @mago-expect analysis:invalid-throw each failure has set one of them
            return $this->tryInRounds() ?? $this->awaitOpen(INF) ?? throw $this->request->doubt ?? $this->refusal;
        } finally {
            $this->open?->giveUp();
        }
    }

    /** Like the next methods, it returns what $read has made of an answer, or null. */
    private function tryInRounds(): ?array
    {
        $begun = Clock::now();

        for ($pause = self::FIRST_PAUSE;; $pause = min(2 * $pause, self::LONGEST_PAUSE)) {
            $begun += $this->awaitNode();
            $answer = $this->tryEach() ?? ($this->areRepeatsFutile ? $this->awaitOpen(INF) : null);
            if ($answer !== null || ($this->areRepeatsFutile && $this->request->isInDoubt())) {
                return $answer;
            }
            $this->areRepeatsFutile = false; // the next try is no repeat

            if ($this->job !== null && $pause === self::FIRST_PAUSE) { // its first round may have met the outage
                $begun = Clock::now();
            }
            if (Clock::now() >= $this->endFrom($begun) && !$this->open?->hasFirst()) {
                break;
            }
            $this->pause($pause);
        }

        return null;
    }

    /** An address that is silent at a knock gets the whole request last. It may only be slow, or a simple proxy. */
    private function tryEach(): ?array
    {
        $line = count($this->addresses) > 1 ? Ranking::sort($this->addresses) : $this->addresses;
        $knocks = count($line) > 1 && $this->request->needsKnock() ? count($line) : 0;

        for ($i = 0; $i < count($line) && !$this->areRepeatsFutile; $i++) {
            $answer = $this->takeAnswer();
            $start = Clock::now();
            try {
                $answer ??= $this->tryAt($line[$i], $i < $knocks);
            } catch (Refused | Unsent | Lost $e) {
                if ($e instanceof Unsent && $e->getCode() === Unsent::SILENT) {
                    $this->demote($line[$i], INF);
                    $line[] = $line[$i];
                } else {
                    $this->noteFailure($e, $line[$i], Clock::now() - $start);
                }
            }

            $answer = $answer instanceof OpenTry ? $this->leaveOpen($answer) : $answer;
            if ($answer !== null) {
                return $answer;
            }
        }

        return null;
    }

    /** Beside open tries, it does not wait for its own answer alone. */
    private function tryAt(Address $address, bool $knocks): array|OpenTry
    {
        $start = Clock::now();
        $seconds = $this->request->openTries === 0 ? Hedging::delay($this->request, $address, 0) : 0.0;
        $answer = ($this->send)($address, $seconds, $knocks);

        return $answer instanceof OpenTry ? $answer : $this->accept($address, $answer, Clock::now() - $start);
    }

    /** Waits until the next try is due. */
    private function leaveOpen(OpenTry $try): ?array
    {
        $seconds = Hedging::delay($this->request, $try->address, $this->request->openTries) - $try->age();
        $open = $this->open ??= new OpenTries($this->request);
        $open->add($try);

        $answer = $this->awaitOpen($seconds, $try);
        if ($answer === null && $open->has($try)) {
            $this->demote($try->address, $try->age());
        }

        return $answer;
    }

    /** @param OpenTry|null $newest its failure ends the wait, as does that of all */
    private function awaitOpen(float $seconds, ?OpenTry $newest = null): ?array
    {
        for ($end = Clock::now() + $seconds; Clock::now() < $end; $this->pause(self::LOOK_EVERY)) {
            $answer = $this->takeAnswer();
            $isAwaited = $newest === null ? $this->request->openTries > 0 : $this->open?->has($newest);
            if ($answer !== null || !$isAwaited) {
                return $answer;
            }
        }

        return null;
    }

    /** Ends the open tries that are over. */
    private function takeAnswer(): ?array
    {
        foreach ($this->open?->takeEnded() ?? [] as $try) {
            try {
                return $this->accept($try->address, $try->answer(), $try->age());
            } catch (Refused | Unsent | Lost $e) {
                $this->noteFailure($e, $try->address, $try->age());
                if ($e instanceof Lost && $try->age() >= $this->request->timeout && $this->request->patience <= 0) {
                    throw $e; // the later tries must not lengthen a page's time-out
                }
            }
        }

        return null;
    }

    /** @param array{int, string, string} $answer */
    private function accept(Address $address, array $answer, float $seconds): array
    {
        $read = ($this->read)($address, $answer[0], $answer[1], $answer[2]);
        Hedging::noteAnswer($this->request, $seconds);

        return $read;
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
            $this->areRepeatsFutile = true;
            $this->refusal ??= $e instanceof Lost ? null : $e;

            return;
        }
        if (!$e instanceof Lost && $e->isFinal()) {
            throw $e;
        }
        $this->demote($address, $seconds);

        $isDead = $e instanceof Unsent && $e->getCode() === 0;
        $this->failedAt ??= $isDead ? null : Clock::now();
        if ($e instanceof Refused && $e->isRepeatWithoutEffect()) {
            return; // the first try says what has become of the call
        }
        if ($e instanceof Lost || ($e instanceof Refused && $e->mayHaveTakenPlace())) {
            $this->request->doubt ??= $e;
            if ($this->request->repeat === Repeat::Never) {
                throw $e;
            }
        } elseif ($this->refusal === null || !$isDead) {
            $this->refusal = $e;
        }
    }

    private function demote(Address $address, float $seconds): void
    {
        if (count($this->addresses) > 1) {
            Ranking::demote($address, $seconds);
        }
    }

    /** Whether a repeat has shown that nobody can tell what became of its first try. */
    private function leavesDoubt(Refused|Unsent|Lost $e): bool
    {
        return $this->request->repeat === Repeat::Numbered && $this->request->isInDoubt() && match ($e::class) {
            Refused::class => $e->isFinal() && $e->mayHaveTakenPlace(),
            Unsent::class => $e->isFinal(),
            Lost::class => false,
        };
    }

    private function pause(float $seconds): void
    {
        $hasSlept = time_nanosleep(0, (int) ($seconds * 1e9)) === true;
        $stops = $this->request->stops;
        $isAwaited = $this->request->openTries > 0 && !$this->request->isLongPoll(); // no signal ends such a poll
        if ($stops !== null && ((!$hasSlept && !$isAwaited) || $stops())) {
            throw new Interrupted();
        }
    }
}
