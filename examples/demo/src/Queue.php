<?php

declare(strict_types=1);

namespace Shop;

use Pogod\Child;
use RuntimeException;

/** Pushes jobs in two forms: plain JSON, and as Laravel writes them, with a serialized object inside. */
final class Queue
{
    /**
     * @param array<string, mixed> $data
     * @param array<string, mixed> $options as of pogo_queue_push_with
     */
    public static function push(string $queue, string $type, array $data, array $options = []): void
    {
        self::send($queue, ['type' => $type, 'data' => $data], ['name' => "Shop\\Jobs\\$type"] + $options);
    }

    /**
     * @param array<string, mixed> $data
     * @param array<string, mixed> $options as of pogo_queue_push_with
     */
    public static function child(string $queue, string $type, array $data, array $options = []): Child
    {
        $payload = json_encode(['type' => $type, 'data' => $data], JSON_THROW_ON_ERROR);

        return new Child($queue, $payload, ['name' => "Shop\\Jobs\\$type"] + $options);
    }

    /** @param array<string, mixed> $options as of pogo_queue_push_with */
    public static function mail(Mail $mail, array $options = []): void
    {
        $name = "Shop\\Mail\\$mail->template";
        self::send('mail', [
            'uuid' => vsprintf('%s%s-%s-%s-%s-%s%s%s', str_split(bin2hex(random_bytes(16)), 4)),
            'displayName' => $name,
            'job' => 'Illuminate\\Queue\\CallQueuedHandler@call',
            'maxTries' => 3,
            'timeout' => null,
            'data' => ['commandName' => Mail::class, 'command' => serialize($mail)],
        ], $options + ['name' => $name, 'tags' => ["customer:{$mail->to['id']}"]]);
    }

    /**
     * @param array<string, mixed> $payload
     * @param array<string, mixed> $options
     */
    private static function send(string $queue, array $payload, array $options): void
    {
        $answer = json_decode(pogo_queue_push_with($queue, json_encode($payload, JSON_THROW_ON_ERROR), $options), true);
        if (!$answer['ok']) {
            throw new RuntimeException("The queue $queue refused a job: {$answer['message']}");
        }
    }
}
