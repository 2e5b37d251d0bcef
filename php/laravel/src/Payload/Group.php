<?php

declare(strict_types=1);

namespace Pogod\Laravel\Payload;

use BackedEnum;
use Illuminate\Broadcasting\BroadcastEvent;
use Illuminate\Database\Eloquent\Model;
use Illuminate\Events\CallQueuedListener;
use Illuminate\Mail\SendQueuedMailable;
use Illuminate\Notifications\SendQueuedNotifications;
use ReflectionClass;
use Stringable;
use Throwable;
use UnitEnum;

/**
 * Finds the group of a job where Laravel's SQS driver does: in $messageGroup, which onGroup() sets, or else by
 * messageGroup().
 *
 * @internal
 */
final class Group
{
    /** Where a payload has it. */
    public const KEY = 'messageGroup';

    private const LONGEST = 128;

    /** A method of that name may be meant for something else. What it throws is reported, and the job is queued. */
    public static function of(object $job): ?string
    {
        try {
            return self::name(self::askedBy($job) ?? self::ofWrapped($job));
        } catch (Throwable $e) {
            report($e);

            return null;
        }
    }

    /** Makes a name that pogod takes, or null. Long values that differ only at their ends stay different groups. */
    public static function name(mixed $value): ?string
    {
        if ($value === null) {
            return null;
        }

        $name = (string) match (true) {
            $value instanceof BackedEnum => $value->value,
            $value instanceof UnitEnum => $value->name,
            $value instanceof Model => $value::class . ':' . $value->getKey(), // its text has all its attributes
            is_scalar($value), $value instanceof Stringable => $value,
            default => '',
        };
        if (!mb_check_encoding($name, 'UTF-8')) {
            $name = bin2hex($name);
        }
        if (strlen($name) > self::LONGEST) {
            $hash = '~' . substr(hash('sha256', $name), 0, 32);
            $name = mb_strcut($name, 0, self::LONGEST - strlen($hash), 'UTF-8') . $hash;
        }

        return $name === '' ? null : $name;
    }

    /** queue:retry pushes only a payload. So a group that was given as an option of the push is written into it. */
    public static function keptIn(string $payload, ?string $group): string
    {
        $job = (string) $group === '' ? null : json_decode($payload, true);
        if (!is_array($job) || ($job[self::KEY] ?? null) === $group) {
            return $payload;
        }

        return json_encode([self::KEY => $group] + $job, JSON_UNESCAPED_UNICODE) ?: $payload;
    }

    /** A newer Laravel has asked the listener, mail or notification itself. None asks an event that it broadcasts. */
    private static function ofWrapped(object $job): mixed
    {
        return match (true) {
            $job instanceof BroadcastEvent => self::askedBy($job->event),
            property_exists($job, 'messageGroup') => null,
            $job instanceof SendQueuedMailable => self::askedBy($job->mailable),
            $job instanceof SendQueuedNotifications => self::ofNotification($job),
            $job instanceof CallQueuedListener => self::ofListener($job),
            default => null,
        };
    }

    private static function ofNotification(SendQueuedNotifications $job): mixed
    {
        $channel = $job->channels[0] ?? '';
        // @mago-expect analysis:non-existent-method a notification may have it, which was tested
        $group = self::has($job->notification, 'withMessageGroups')
            ? $job->notification->withMessageGroups($job->notifiables->first(), $channel)
            : self::askedBy($job->notification);

        return is_array($group) ? $group[$channel] ?? null : $group;
    }

    /** As in Laravel, the listener's constructor does not run, and its method goes before its property. */
    private static function ofListener(CallQueuedListener $job): mixed
    {
        if (!method_exists($job->class, 'messageGroup') && !property_exists($job->class, 'messageGroup')) {
            return null;
        }
        $listener = (new ReflectionClass($job->class))->newInstanceWithoutConstructor();

        return self::has($listener, 'messageGroup')
            ? $listener->messageGroup(...array_values($job->data))
            : $listener->messageGroup ?? null;
    }

    private static function askedBy(object $object): mixed
    {
        return $object->messageGroup ?? (self::has($object, 'messageGroup') ? $object->messageGroup() : null);
    }

    private static function has(object $object, string $method): bool
    {
        return method_exists($object, $method) && is_callable([$object, $method]);
    }
}
