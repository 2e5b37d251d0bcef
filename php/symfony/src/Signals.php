<?php

declare(strict_types=1);

namespace Pogod\Symfony;

use JsonException;
use Pogod\Answers\Answer;
use Pogod\Attempts\Value;
use Pogod\Client;
use Pogod\Symfony\Messenger\Dsn;
use Pogod\Symfony\Steps\Running;
use Symfony\Component\Messenger\Exception\InvalidArgumentException;
use Symfony\Component\Messenger\Exception\TransportException;
use ValueError;

/** Sends signals to the handlers that call Steps::waitFor(). Any PHP can, also without the extension. */
final class Signals
{
    /**
     * @param array<string, array{string, array<string, mixed>}> $transports the DSN and options of each, by name
     *
     * @internal
     */
    public function __construct(
        private readonly array $transports,
        private readonly Client $client,
        private readonly Running $running,
    ) {
    }

    /**
     * Sends a signal to the message with an id.
     *
     * @param string $transport Messenger's name for it, such as "async"
     * @param string $id        from the TransportMessageIdStamp; it also reaches the job after a failure and a retry
     *
     * @throws TransportException if pogod does not answer, or the job is at a limit; the call may be repeated
     * @throws JsonException      for a value that is not fit for JSON
     * @throws ValueError         for an empty id, or a bad name
     */
    public function toJob(string $transport, string $id, string $name, mixed $value = true): SignalOutcome
    {
        return $this->running->faked?->signal($name, $value)
            ?? self::outcome($name, $this->client->signal($this->queue($transport), $id, $name, Value::encode($value)));
    }

    /** Sends a signal to the message that was dispatched with a UniqueKeyStamp. It throws as toJob() does. */
    public function toKey(string $transport, string $key, string $name, mixed $value = true): SignalOutcome
    {
        if ($faked = $this->running->faked) {
            return $faked->mayHaveKey($key) ? $faked->signal($name, $value) : SignalOutcome::NoJob;
        }

        $answer = $this->client->signalKey($this->queue($transport), $key, $name, Value::encode($value));

        return self::outcome($name, $answer);
    }

    private function queue(string $transport): string
    {
        [$dsn, $options] = $this->transports[$transport] ?? throw new InvalidArgumentException(
            "Messenger has no transport \"$transport\", only " . implode(', ', array_keys($this->transports)) . '.',
        );

        $dsn = Dsn::unwrap($dsn);
        if (!str_starts_with($dsn, Dsn::SCHEME)) {
            throw new InvalidArgumentException(
                "The transport \"$transport\" is not on pogod, so it takes no signals. In a test, fake the steps.",
            );
        }

        return (new Dsn($dsn, $options))->queue;
    }

    private static function outcome(string $name, string $json): SignalOutcome
    {
        $answer = Answer::decode($json);

        return match (true) {
            $answer->isDuplicate => SignalOutcome::Duplicate,
            $answer->isAccepted() => SignalOutcome::Accepted,
            $answer->lacksJob() => SignalOutcome::NoJob,
            $answer->isTooLate() => SignalOutcome::TooLate,
            default => throw $answer->toException("take the signal \"$name\"", TransportException::class),
        };
    }
}
