<?php

declare(strict_types=1);

namespace Pogod\Steps;

use Pogod\Answers\Answer;
use Pogod\Attempts\Attempt;
use Pogod\Attempts\Outcome;
use Pogod\Pushes\Succession;
use Pogod\Scopes\StepScope;
use Throwable;

/**
 * The steps of an attempt in a framework. It leaves the handler at a sleep or a wait, but tells pogod only in
 * endAttempt(). So the job is still this worker's while its middleware finishes, and holds its locks.
 *
 * @internal
 */
class DeferringJournal extends NodeJournal
{
    /** @var array{string, Outcome}|null the sleep or the wait, unless the node has refused it */
    protected ?array $deferred = null;

    /** @param Succession $succession for what a step pushes through an outbox */
    public function __construct(Attempt $attempt, private readonly Succession $succession)
    {
        parent::__construct($attempt);
    }

    /**
     * For a handler that has left by a suspension. Returns how the attempt has ended.
     *
     * @throws StepException if the node refuses, and the attempt goes on
     */
    public function endAttempt(Suspended $left): Suspended
    {
        $end = $left->isLost ? $left : $this->reportDeferred();
        if ($end->isLost) { // a cancelled job stays reserved until its remote worker lets it go
            $this->attempt->end(Outcome::abandon($end->getMessage()));
        }

        return $end;
    }

    /** Whether an attempt has got into the handler, and has finished a step, slept or waited. It asks the node anew. */
    public function isResumed(): bool
    {
        // @mago-expect analysis:possible-method-access-on-null a running job has a lease
        $answer = Answer::patiently($this->attempt->lease->steps(...));
        $steps = $answer->says('not_held') ? [] : Kept::expect('the finished steps', $answer)['steps'];

        return array_filter(array_column($steps, 'attempt')) !== [];
    }

    protected function work(StepScope $step, callable $work): string
    {
        return parent::work($step, fn (): string => $this->succession->during($work));
    }

    protected function leave(string $what, Outcome $outcome): ?string
    {
        $this->deferred = [$what, $outcome];

        throw new Suspended("$what: the job goes on later");
    }

    private function reportDeferred(): Suspended
    {
        try {
            // @mago-expect analysis:too-few-arguments the array has the arguments
            parent::leave(...$this->deferred);
        } catch (Suspended $e) {
            return $e;
        } catch (Throwable $e) {
            $this->deferred = null;

            throw $e;
        }

        // The handler is left already, so the job begins again.
        $answer = $this->attempt->end(Outcome::postpone());

        return new Suspended('its wait, whose signal has come meanwhile', isLost: !$answer->isAccepted());
    }
}
