<?php

declare(strict_types=1);

namespace Pogod\Laravel\Payload;

use Illuminate\Broadcasting\BroadcastEvent;
use Illuminate\Database\Eloquent\Model;
use Illuminate\Events\CallQueuedListener;
use Illuminate\Mail\SendQueuedMailable;
use Illuminate\Notifications\SendQueuedNotifications;
use Illuminate\Support\Arr;
use Illuminate\Support\Collection;
use Pogod\Answers\Limits;
use Pogod\Scopes\Scopes;
use ReflectionClass;
use Stringable;
use Traversable;

/**
 * Finds the tags of a job: what its tags() says, or else the models in its properties, as App\Models\User:1.
 * Its handle and its recipients are added.
 *
 * @internal
 */
final class Tags
{
    /** How many pogod takes for one job. */
    public const MOST = Limits::MOST_TAGS_OF_JOB;

    /** @return array<mixed> Options makes them fit for the node */
    public static function of(object $job): array
    {
        $handle = (array) Tracking::handleOf($job)?->tag();
        if (!$job instanceof SendQueuedMailable && !$job instanceof SendQueuedNotifications) {
            return [...$handle, ...self::ofJob($job)];
        }
        $recipients = self::automatic(Recipients::tagsOf($job));

        // The last tags are cut off, so a long list of recipients comes after the job's own.
        return [...$handle, ...array_slice($recipients, 0, 1), ...self::ofJob($job), ...array_slice($recipients, 1)];
    }

    public static function ofBatch(string $id): string
    {
        return "batch:$id";
    }

    /**
     * Tells a running step that it may drop these tags, which the application has not asked for.
     *
     * @param list<string> $tags
     * @return list<string> the same
     */
    public static function automatic(array $tags): array
    {
        Scopes::step()?->automaticTags->add(array_map(self::cut(...), $tags));

        return $tags;
    }

    /** What pogod takes of a tag. */
    public static function cut(string $tag): string
    {
        return mb_strcut($tag, 0, Limits::MOST_TAG_BYTES);
    }

    /** @return array<mixed> */
    private static function ofJob(object $job): array
    {
        $own = self::hasTags($job) ? $job->tags() : [];
        // @mago-expect analysis:template-constraint-violation Laravel's generic types are too loose here
        $own = $own instanceof Traversable ? Collection::make($own)->all() : Arr::wrap($own);

        return $own ?: match (true) {
            $job instanceof CallQueuedListener => self::ofListener($job),
            $job instanceof SendQueuedMailable => self::ofWrapped($job->mailable),
            $job instanceof SendQueuedNotifications => self::ofWrapped($job->notification),
            $job instanceof BroadcastEvent => self::ofWrapped($job->event),
            default => self::ofModels(get_mangled_object_vars($job)),
        };
    }

    /** @return list<string> */
    private static function ofListener(CallQueuedListener $job): array
    {
        $event = $job->data[0] ?? null;
        $tags = is_object($event) ? self::ofWrapped($event) : [];
        if (!method_exists($job->class, 'tags')) {
            return $tags;
        }

        // Laravel has no instance until the job runs, and the constructor may be costly.
        // @mago-expect analysis:possibly-invalid-argument,invalid-method-access method_exists() has found the class
        $listener = fn () => (new ReflectionClass($job->class))->newInstanceWithoutConstructor();

        return [...self::ask(fn () => $listener()->tags($event)), ...$tags];
    }

    /** @return list<string> */
    private static function ofWrapped(object $wrapped): array
    {
        if ($wrapped instanceof Model) { // an observer's event, whose tags() would be a relation
            return self::ofModels([$wrapped]);
        }

        return (self::hasTags($wrapped) ? self::ask(fn () => $wrapped->tags()) : [])
            ?: self::ofModels(get_mangled_object_vars($wrapped));
    }

    /**
     * A method of that name may be meant for something else, and is not to keep a mail from being queued.
     *
     * @return list<string>
     */
    private static function ask(callable $tags): array
    {
        $answer = rescue($tags, report: false);
        $list = is_array($answer) || $answer instanceof Collection ? Collection::make($answer) : new Collection();

        return $list->filter(fn (mixed $tag) => is_scalar($tag))->map(self::text(...))->values()->all();
    }

    /**
     * @param array<mixed> $values
     * @return list<string>
     */
    private static function ofModels(array $values): array
    {
        $tags = [];
        foreach (array_filter($values, is_object(...)) as $value) {
            foreach ($value instanceof Collection ? $value->take(self::MOST) : [$value] as $model) {
                // Unlike getKey(), this runs no accessor or cast, and cannot throw for a column that was not selected.
                $key = $model instanceof Model ? $model->getAttributes()[$model->getKeyName()] ?? null : null;
                if (is_scalar($key) || $key instanceof Stringable) {
                    $tags[] = $model::class . ':' . self::text($key);
                }
            }
        }

        return $tags === [] ? [] : self::automatic(array_slice(array_unique($tags), 0, self::MOST));
    }

    /** A payload is JSON, which cannot hold a binary key. */
    private static function text(mixed $value): string
    {
        return mb_check_encoding((string) $value, 'UTF-8') ? (string) $value : bin2hex((string) $value);
    }

    private static function hasTags(object $object): bool
    {
        return method_exists($object, 'tags') && is_callable([$object, 'tags']);
    }
}
