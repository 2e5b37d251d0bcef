<?php

declare(strict_types=1);

namespace Pogod\Symfony\Steps;

use Closure;
use DateInterval;
use DateTimeInterface;
use Generator;
use LogicException;
use Pogod\Children\Dispatcher;
use Pogod\Steps;
use Pogod\Steps\ChildrenFailed;
use Pogod\Steps\StepFailed;
use Pogod\Steps\Suspended;
use Pogod\Symfony\Transactions\PendingChanges;
use Pogod\Symfony\Transactions\Unsaved;
use Pogod\Symfony\Transactions\UnsavedNote;
use Pogod\Transactions\Watch;
use Symfony\Component\Messenger\Exception\UnrecoverableMessageHandlingException;
use Symfony\Component\Messenger\Handler\HandlerDescriptor;
use Symfony\Component\Messenger\Stamp\HandledStamp;
use Symfony\Component\Messenger\Stamp\NonSendableStampInterface;
use Throwable;

/**
 * The steps of one attempt of a job. The handlers of its message share them, and it notes which one does what.
 *
 * @internal
 */
final class HandlerSteps implements NonSendableStampInterface
{
    public bool $isInStep = false;

    /** The handlers have returned or left for a wait. Otherwise middleware has skipped them, or they have failed. */
    public bool $haveHandlersEnded = false;

    /** The bus has the middleware doctrine_transaction. */
    public bool $isInTransaction = false;

    /** Null without Doctrine. */
    public ?Unsaved $unsaved = null;

    /** @var list<HandledStamp> once the handlers have left the job unfinished: those that are not to run again */
    public array $handled = [];

    /** @var (Closure(): iterable<HandlerDescriptor>)|null lists the handlers, until the first step has checked them */
    private ?Closure $unchecked = null;

    private string $handler = '';

    /** @var array<string, string> the handler of each name */
    private array $owners = [];

    /** @var array<string, true> the handlers that a suspension was thrown at, whatever they have made of it */
    private array $interrupted = [];

    /** Null until the first step, sleep or wait in an application with Doctrine. */
    private ?PendingChanges $pending = null;

    private bool $hasLostChanges = false;

    public function __construct(private readonly Steps $steps, private readonly ?UnsavedNote $note = null)
    {
    }

    public function step(string $name, callable $work): mixed
    {
        $this->refuseTransaction("step \"$name\"");

        return $this->pass($name, fn (): mixed => $this->steps->step($name, fn (): mixed => $this->work($name, $work)));
    }

    /** @param int|float|list<int|float> $backoff */
    public function tryStep(string $name, callable $work, int $tries, int|float|array $backoff, callable $when): mixed
    {
        $this->refuseTransaction("step \"$name\"");
        $checked = function () use ($name, $work): mixed {
            try {
                return $this->work($name, $work);
            } catch (Throwable $e) {
                $this->unsaved?->rollBack();

                throw $e;
            }
        };

        return $this->pass($name, fn (): mixed => $this->steps->tryStep($name, $checked, $tries, $backoff, $when));
    }

    /**
     * @param iterable<object>|Closure(): iterable<object> $children
     *
     * @return array<array-key, mixed>
     */
    public function all(
        string $name,
        iterable|Closure $children,
        DateTimeInterface|DateInterval|int|float|null $timeout,
    ): array {
        $this->refuseTransaction("children \"$name\"");

        // @mago-expect analysis:less-specific-argument the bundle's dispatcher takes messages as children
        return $this->pass($name, fn (): array => $this->steps->all($name, $children, $timeout));
    }

    public function sleep(string $name, DateTimeInterface|DateInterval|int|float $until): void
    {
        $this->pass($name, fn () => $this->steps->sleep($name, $until));
    }

    public function waitFor(string $name, DateTimeInterface|DateInterval|int|float|null $timeout): mixed
    {
        return $this->pass($name, fn (): mixed => $this->steps->waitFor($name, $timeout));
    }

    /** @return array<string, mixed> */
    public function finished(): array
    {
        return $this->steps->finished();
    }

    public function refuseWithin(?Watch $transactions): void
    {
        $this->steps->refuseWithin($transactions);
    }

    public function dispatchWith(Dispatcher $dispatcher): void
    {
        $this->steps->dispatchWith($dispatcher);
    }

    public function isFaked(): bool
    {
        return $this->steps->fakedReport() !== null;
    }

    /**
     * Gives Messenger one handler after the other, and so learns which one runs. None is made before its turn.
     *
     * @param Closure(): iterable<HandlerDescriptor> $handlers
     *
     * @return Generator<HandlerDescriptor>
     */
    public function follow(Closure $handlers): Generator
    {
        $this->unchecked = $handlers;
        foreach ($handlers() as $handler) {
            $this->handler = $handler->getName();

            yield $handler;
        }
    }

    public function usesSteps(): bool
    {
        return $this->owners !== [];
    }

    public function suspension(): ?Suspended
    {
        return $this->steps->suspension();
    }

    /**
     * Leaves out what only tells of the suspension. An attempt that has lost its job has no say at all.
     *
     * An exception that forbids a retry stands alone, because Messenger retries if any other exception allows that.
     *
     * @param array<Throwable> $thrown by handler
     *
     * @return array<Throwable>
     */
    public function failuresAmong(array $thrown): array
    {
        array_map($this->steps->noteFailure(...), array_reverse($thrown)); // the last that is named counts

        foreach ($thrown as $handler => $e) {
            if ($this->steps->forbidsRetry($e)) {
                return [$handler => new UnrecoverableMessageHandlingException($e->getMessage(), previous: $e)];
            }
        }

        return $this->suspension()?->isLost ? [] : array_diff_key($thrown, $this->interrupted);
    }

    /** Whether failuresAmong() has made an exception for the verdict within it. */
    public static function onlyForbidsRetry(Throwable $e): bool
    {
        $verdict = $e instanceof UnrecoverableMessageHandlingException ? $e->getPrevious() : null;

        return ($verdict instanceof StepFailed || $verdict instanceof ChildrenFailed)
            && $verdict->getMessage() === $e->getMessage();
    }

    /**
     * A handler with steps runs at each attempt. If it were skipped, another could take one of its names and results.
     *
     * @param list<HandledStamp> $stamps
     */
    public function noteHandled(array $stamps): void
    {
        $hasNoSteps = fn (HandledStamp $stamp): bool => !in_array($stamp->getHandlerName(), $this->owners, true)
            && !isset($this->interrupted[$stamp->getHandlerName()]);

        $this->handled = array_values(array_filter($stamps, $hasNoSteps));
    }

    /** Call it at the end of the attempt. The failure is for good, because a retry would skip the step. */
    public function refuseLostChanges(): void
    {
        $lost = $this->pending?->end();
        if (!$lost || $this->suspension()?->isLost) {
            return;
        }

        foreach (array_intersect_key($lost, $this->steps->finished()) as $step => $why) {
            throw new UnrecoverableMessageHandlingException(
                "step \"$step\" $why. That is lost now, and a retry skips the step, unless it is from the start.",
            );
        }
    }

    private function work(string $name, callable $work): mixed
    {
        $refuse = fn (string $why) => $this->steps->refuseResult($name, $why);

        $this->isInStep = true;
        try {
            return $this->unsaved && $this->pending
                ? $this->unsaved->check($name, $work, $refuse, $this->pending)
                : $work();
        } finally {
            $this->isInStep = false;
        }
    }

    private function pass(string $name, callable $ask): mixed
    {
        $this->refuseBatchHandler($name);

        $this->owners[$name] ??= $this->handler;
        if ($this->owners[$name] !== $this->handler) {
            throw new LogicException("the name \"$name\" is used by {$this->owners[$name]} and by $this->handler: "
                . 'the handlers of a message need different names');
        }

        try {
            $this->refuseChangesLostInCrash();

            return $ask();
        } catch (Suspended $e) {
            $this->interrupted[$this->handler] = true;

            throw $e;
        }
    }

    private function refuseChangesLostInCrash(): void
    {
        if ($this->unsaved !== null && $this->pending === null) {
            $pending = new PendingChanges($this->note);
            $this->hasLostChanges = $pending->inherit($this->steps->finished(...));
            $this->pending = $pending;
        }
        if ($this->hasLostChanges) { // each time, or a handler that catches this would take a fallback
            $this->refuseLostChanges();
        }
    }

    private function refuseTransaction(string $what): void
    {
        if ($this->isInTransaction) {
            throw new UnrecoverableMessageHandlingException(
                "$what: doctrine_transaction could roll it back after it is kept. Handle the message on a bus "
                . 'without that middleware, and call wrapInTransaction() within a step.',
            );
        }
    }

    private function refuseBatchHandler(string $name): void
    {
        foreach ($this->unchecked?->__invoke() ?? [] as $handler) {
            if ($handler->getBatchHandler() !== null) {
                throw new UnrecoverableMessageHandlingException(
                    "\"$name\": a message with a batch handler can have no steps: a batch belongs to many jobs.",
                );
            }
        }

        $this->unchecked = null;
    }
}
