<?php

declare(strict_types=1);

namespace Pogod\Symfony\Move;

use Pogod\Move\Payloads;
use Pogod\Move\Unfit;
use Pogod\Symfony\Messenger\Dsn;
use Pogod\Symfony\Messenger\Payload;

/**
 * The payloads of Messenger. A stamp in the message counts its retries, so they move with it.
 *
 * @internal
 */
final class MessengerPayloads implements Payloads
{
    /** The class of the message, in what PHP's serializer has written. */
    private const PHP_CLASS = '/Envelope\\\\0message\\\\";O:\d+:\\\\"([\w\\\\]{1,400})\\\\"/';

    /** @param float|null $timeout that of pogod's transport */
    public function __construct(private readonly ?float $timeout)
    {
    }

    /** Messenger decides when a message has failed. */
    public function optionsOf(string $payload): array
    {
        $options = ['name' => self::classOf(Payload::read($payload)), 'timeout' => $this->timeout];

        return array_filter($options)
            + ['default_timeout' => Dsn::DEFAULT_TIMEOUT, 'max_attempts' => 0, 'max_crashes' => 0];
    }

    public function export(array $listed): string
    {
        $payload = Payload::read($listed['payload']);
        $reason = match (true) {
            isset($payload->resumes[2]) => 'it is a child, whose parent needs it in pogod',
            $payload->resumes !== null || $payload->handled !== [] => 'it has steps, which only pogod can run',
            $payload->copy !== null => 'it was retried in pogod, and has a copy in the failure transport',
            !preg_match('/^[^\0]*+$/uD', $payload->encoded['body']) => 'its body is no text',
            default => null,
        };

        return $reason === null ? $listed['payload'] : throw new Unfit($reason);
    }

    /** A message in a failure transport takes its failed job along. */
    public function twinsOf(array $listed): array
    {
        // @mago-expect analysis:invalid-return-statement it is empty, or has the key 0
        return array_filter([Payload::read($listed['payload'])->record]);
    }

    private static function classOf(Payload $payload): ?string
    {
        $class = preg_match(self::PHP_CLASS, $payload->encoded['body'], $found)
            ? stripslashes($found[1])
            : $payload->encoded['headers']['type'] ?? null;

        return is_string($class) && strlen($class) <= 256 ? $class : null;
    }
}
