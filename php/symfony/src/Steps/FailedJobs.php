<?php

declare(strict_types=1);

namespace Pogod\Symfony\Steps;

use Closure;
use Pogod\Answers\Answer;
use Pogod\Answers\Code;
use Pogod\Attempts\Attempt;
use Pogod\Client;
use Pogod\Symfony\Messenger\JobStamp;
use Pogod\Symfony\Stamp\HandleStamp;
use Pogod\Symfony\Stamp\SuspendedStamp;
use Pogod\Symfony\Steps;
use Psr\Container\ContainerInterface;
use Psr\Log\LoggerInterface;
use ReflectionClass;
use ReflectionFunction;
use Symfony\Component\Messenger\Envelope;
use Symfony\Component\Messenger\Exception\MessageDecodingFailedException;
use Symfony\Component\Messenger\Exception\TransportException;
use Symfony\Component\Messenger\Exception\UnrecoverableMessageHandlingException;
use Symfony\Component\Messenger\Handler\HandlersLocatorInterface;
use Symfony\Component\Messenger\Stamp\ConsumedByWorkerStamp;
use Symfony\Component\Messenger\Stamp\ErrorDetailsStamp;
use Symfony\Component\Messenger\Stamp\ReceivedStamp;
use Symfony\Component\Messenger\Stamp\RedeliveryStamp;
use Symfony\Component\Messenger\Stamp\SentToFailureTransportStamp;
use Throwable;
use WeakMap;

/**
 * A failure transport gets a copy of a message, but its steps, its handle and its parent stay with the failed job. So
 * such a copy names that job, and its retry is a retry of the job.
 *
 * @internal
 */
final class FailedJobs
{
    /** @var WeakMap<Attempt, true> those in which a handler has asked for a step, a sleep or a signal */
    private readonly WeakMap $stepped;

    /**
     * @param Closure(): Client                  $client     every bus has this service, also one that never meets pogod
     * @param iterable<HandlersLocatorInterface> $locators   one for each bus, or none if no handler takes Steps
     * @param ContainerInterface|null            $strategies for retries, by transport
     */
    public function __construct(
        private readonly Closure $client,
        private readonly iterable $locators,
        private readonly LoggerInterface $logger,
        private readonly ?ContainerInterface $strategies,
    ) {
        $this->stepped = new WeakMap();
    }

    /** @param ReflectionClass<object> $handler */
    public static function takesSteps(ReflectionClass $handler): bool
    {
        foreach ($handler->getConstructor()?->getParameters() ?? [] as $parameter) {
            if (ltrim((string) $parameter->getType(), '?') === Steps::class) {
                return true;
            }
        }

        return false;
    }

    /** Whether the delivery is of the message's own job, and not of a copy. Only that may have steps. */
    public static function isOriginal(Envelope $envelope, JobStamp $stamp): bool
    {
        return $stamp->attempt->lease !== null
            && $stamp->payload->record === null
            && !$envelope->last(FailedJobStamp::class)
            && !$envelope->last(SentToFailureTransportStamp::class);
    }

    public function noteSteps(Attempt $attempt): void
    {
        // @mago-expect analysis:invalid-property-write this changes the WeakMap, not the property
        $this->stepped[$attempt] = true;
    }

    /** For a message that has failed for good. Null: it has no steps, handle or parent, and its copy can run. */
    public function stampFor(Envelope $envelope, JobStamp $stamp): ?FailedJobStamp
    {
        if (!self::isOriginal($envelope, $stamp)) {
            return null;
        }

        // It may have failed before its first step, or by a crash, of which this process knows nothing.
        $needsItsJob = $stamp->isChild
            || $envelope->last(HandleStamp::class)
            || self::wasUndecoded($envelope)
            || isset($this->stepped[$stamp->attempt])
            || $this->hasHandlerWithSteps($envelope)
            || self::hasKept($stamp);

        return $needsItsJob ? new FailedJobStamp($stamp->queue, $stamp->job, $stamp->isChild) : null;
    }

    /** Retries the failed job of a copy that a worker has received. Null: the message is to be handled itself. */
    public function resume(Envelope $envelope): ?Envelope
    {
        $failed = $envelope->last(FailedJobStamp::class);
        if (!$failed || !$envelope->last(ConsumedByWorkerStamp::class)) {
            return null;
        }
        $warning = $failed->isChild ? $this->whyChildStays($failed) : null;
        if ($warning !== null) {
            $this->logger->warning($warning, ['job' => $failed->job, 'queue' => $failed->queue]);

            return $envelope->with(new SuspendedStamp());
        }
        if ($this->isAllThatIsLeft($envelope, $failed)) {
            $this->logger->warning('Job {job} is no longer kept, so its copy runs. A retry may have run before.', [
                'job' => $failed->job,
            ]);

            return null;
        }

        $this->retry($envelope, $failed);

        return $envelope->with(new SuspendedStamp());
    }

    /** A refused retry would not tell: the copy is sent while its job still runs. */
    private function whyChildStays(FailedJobStamp $failed): ?string
    {
        $answer = ($this->client)()->node()->job($failed->queue, $failed->job);
        $isPastRetry = $answer->isAccepted()
            ? $answer->id !== $failed->job || $answer->fields['state'] === 'completed'
            : self::isGone($answer);

        return match (true) {
            $isPastRetry => 'The child job {job} was retried already, or was removed, so its copy is dropped. '
                . 'If it has not completed, a retry of its parent runs it.',
            isset($answer->fields['handled']) => 'The parent of job {job} has gone on without it, so its copy is '
                . 'dropped. To run it all the same, use "pogod queue retry {queue} {job}".',
            default => null,
        };
    }

    /** Whether a message may have needed its job only for a handle, and neither that job nor a retry of it is kept. */
    private function isAllThatIsLeft(Envelope $copy, FailedJobStamp $failed): bool
    {
        $mayRun = ($copy->last(HandleStamp::class) || self::wasUndecoded($copy)) && !$failed->isChild;
        if (!$mayRun || $this->hasHandlerWithSteps($copy)) {
            return false;
        }

        return self::isGone(($this->client)()->node()->job($failed->queue, $failed->job));
    }

    /**
     * From Symfony 8.1 on, an exception stands for a message that cannot be decoded, so its handlers and its handle
     * are unknown. A bus may have decoded its copy since.
     */
    private static function wasUndecoded(Envelope $envelope): bool
    {
        $classes = [$envelope->getMessage()::class, $envelope->last(ErrorDetailsStamp::class)?->getExceptionClass()];

        return in_array(MessageDecodingFailedException::class, $classes, true);
    }

    private static function isGone(Answer $answer): bool
    {
        return $answer->says('gone') && $answer->code !== Code::UNAVAILABLE; // that is a proxy's 404
    }

    /** @throws TransportException|UnrecoverableMessageHandlingException if the job is not retried */
    private function retry(Envelope $copy, FailedJobStamp $failed): void
    {
        if (!$this->hasRetryLeft($copy)) {
            throw new UnrecoverableMessageHandlingException(
                'This message has used up the retries of the failure transport. To retry its job, run '
                . "\"pogod queue retry $failed->queue $failed->job\".",
            );
        }

        $answer = ($this->client)()->node()->retryFailed($failed->queue, $failed->job);
        if (!$answer->isAccepted()) {
            $why = $answer->says('gone')
                ? 'it was retried already, or was removed. To start over, dispatch the message anew.'
                : $answer->message;

            throw new TransportException(
                "This message belongs to the failed job $failed->job of \"$failed->queue\", but $why",
                $answer->code,
            );
        }

        $this->logger->notice('The message goes on as job {job} of "{queue}".', [
            'job' => $answer->id,
            'queue' => $failed->queue,
        ]);
    }

    /**
     * Each failure of the job makes a new copy, whose retries begin at 0. So without this count, a worker of the
     * failure transport would retry the job for ever.
     */
    private function hasRetryLeft(Envelope $copy): bool
    {
        $failures = $copy->last(FailureCountStamp::class)?->count ?? 1;
        $transport = $copy->last(ReceivedStamp::class)?->getTransportName() ?? '';
        if ($failures === 1) {
            return true;
        }

        // The first failure was not in the failure transport, and the second was no retry there.
        return $this->strategies?->has($transport)
            && $this->strategies->get($transport)->isRetryable($copy->with(new RedeliveryStamp($failures - 2)));
    }

    private function hasHandlerWithSteps(Envelope $envelope): bool
    {
        try {
            foreach ($this->locators as $locator) {
                foreach ($locator->getHandlers($envelope->withoutAll(HandlerSteps::class)) as $handler) {
                    // @mago-expect analysis:possibly-invalid-argument Messenger has made a closure of each handler
                    $service = (new ReflectionFunction($handler->getHandler()))->getClosureThis();
                    if ($service && self::takesSteps(new ReflectionClass($service))) {
                        return true;
                    }
                }
            }
        } catch (Throwable) {
            // A handler that cannot be made may be why the message has failed.
        }

        return false;
    }

    private static function hasKept(JobStamp $stamp): bool
    {
        // @mago-expect analysis:possible-method-access-on-null isOriginal() has tested the lease
        return !empty($stamp->attempt->lease->steps()->fields['steps']);
    }
}
