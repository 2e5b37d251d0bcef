<?php

declare(strict_types=1);

namespace Pogod\Laravel\Queue;

use BackedEnum;
use Closure;
use Illuminate\Contracts\Queue\ShouldBeEncrypted;
use LogicException;
use Pogod\Attempts\Value;
use Pogod\Laravel\Node;
use Pogod\Laravel\Payload\Destination;
use Pogod\Laravel\Payload\Key;
use Pogod\Laravel\PogodException;
use Pogod\Laravel\Reports\EncryptedResults;
use Pogod\Laravel\SignalRefused;
use Pogod\Laravel\StepsFake;
use Pogod\Scopes\Scopes;
use UnitEnum;

/**
 * A signal on its way to a job. Each way to send it returns false if the job has one of that name already.
 *
 * @internal
 */
final class Signal
{
    /** The value, as JSON. */
    private readonly string $value;

    public function __construct(private readonly string $name, mixed $value)
    {
        $this->value = Value::encode($value ?? true);
    }

    public function sendToTwinOf(object $job): bool
    {
        $key = Key::of($job) ?? throw new LogicException(
            $job::class . ' cannot be found for a signal: give it a method signalKey(), or use Steps::signalJob().',
        );
        $destination = Destination::of($job);

        return $this->sendToKey($job, $key, $destination->queue, $destination->connection);
    }

    /** @param object|class-string $job the twin of the receiver, or its class */
    public function sendToKey(
        object|string $job,
        string $key,
        string|UnitEnum|null $queue,
        string|UnitEnum|null $connection,
    ): bool {
        $isEncrypted = static fn (): bool => is_a($job, ShouldBeEncrypted::class, allow_string: true)
            || (is_object($job) && !empty($job->shouldBeEncrypted))
            || EncryptedResults::isHeir(is_object($job) ? $job::class : $job);

        return $this->send($key, $queue, $connection, Node::gateway()->signalKey(...), $isEncrypted);
    }

    public function sendToId(string $id, string|UnitEnum|null $queue, ?string $connection): bool
    {
        // Only its payload tells, and only this application's key is of use. If the node does not show the payload, the
        // value is encrypted too.
        $isEncrypted = static function (string $queue) use ($id): bool {
            $payload = Node::gateway()->job($queue, $id)->fields['payload'] ?? null;

            return $payload === null
                || EncryptedResults::isOfOwnKey(((array) json_decode($payload, true))['data']['command'] ?? null);
        };

        return $this->send($id, $queue, $connection, Node::gateway()->signal(...), $isEncrypted);
    }

    /** @param Closure(string): bool $isEncrypted gets the queue, and says whether the receiver is encrypted */
    private function send(
        string $receiver,
        string|UnitEnum|null $queue,
        string|UnitEnum|null $connection,
        Closure $call,
        Closure $isEncrypted,
    ): bool {
        if (app()->bound(StepsFake::class)) {
            return app(StepsFake::class)->receive($receiver, $this->name, Value::decode($this->value));
        }

        $queue = $this->connection($connection)->getQueue($queue);
        Scopes::flush();
        $isSecret = $this->value !== 'true' && (EncryptedResults::looksSealed($this->value) || $isEncrypted($queue));
        $value = $isSecret ? EncryptedResults::seal($this->value) : $this->value;
        $answer = $call($queue, $receiver, $this->name, $value);
        $what = "signal [$this->name] to job [$receiver] of [$queue]";

        if ($answer->lacksJob()) {
            throw new SignalRefused("Could not send the $what: there is no such job, or it has ended.");
        }
        if ($answer->isTooLate()) {
            throw new SignalRefused("Could not send the $what: its wait has timed out.", isTooLate: true);
        }

        return !isset($answer->expect("send the $what", PogodException::class)['duplicate']);
    }

    private function connection(string|UnitEnum|null $name): PogodQueue
    {
        // @mago-expect analysis:invalid-property-access ?? also covers a string
        $name = $name instanceof BackedEnum ? (string) $name->value : $name->name ?? $name;
        $connection = app('queue')->connection($name);

        return $connection instanceof PogodQueue ? $connection : throw new LogicException(
            "The signal [$this->name] needs a queue connection of pogod, not " . class_basename($connection)
                . '. In a test, call Pogod\Laravel\Steps::fake().',
        );
    }
}
