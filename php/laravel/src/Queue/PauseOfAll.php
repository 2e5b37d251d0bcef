<?php

declare(strict_types=1);

namespace Pogod\Laravel\Queue;

use Illuminate\Support\Facades\Cache;
use Pogod\Laravel\Cache\Call;
use Pogod\Laravel\PogodException;
use Pogod\Laravel\WithoutExtension;
use Pogod\Node\Code;

/**
 * Makes `queue:pause --all` and `queue:resume --all` pogod's own. As in Laravel, the pause of a single queue outlasts
 * them. So the node keeps a list of the queues that only this pause stops.
 *
 * A queue that is made later is stopped by Laravel's mark in the cache.
 *
 * @internal
 */
final class PauseOfAll
{
    private const KEY = 'pogod:paused-with-all';

    public function begin(): void
    {
        if (!Connector::drives(config('queue.default'))) {
            return;
        }

        $running = collect(Node::status())->where('paused', false)->pluck('queue')->all();
        $this->remember(...$running);
        foreach ($running as $queue) {
            self::change('pause', $queue);
        }
    }

    public function end(): void
    {
        if (!Connector::drives(config('queue.default'))) {
            return;
        }

        foreach ($this->queues() as $queue) {
            if (!Pauses::isPausedAlone($queue)) {
                self::change('resume', $queue);
            }
        }
        Call::make('forget the paused queues', 'kv_delete', self::KEY);
    }

    /** For a queue whose own pause ends. True: it stays paused with all others. */
    public function takesOver(string $queue): bool
    {
        $lasts = Connector::drives(config('queue.default')) && Cache::store()->get('illuminate:queues:paused');
        if ($lasts) {
            $this->remember($queue);
        }

        return $lasts;
    }

    private function remember(string ...$queues): void
    {
        $all = array_values(array_unique([...$this->queues(), ...$queues]));
        Call::make('note the paused queues', 'kv_set', self::KEY, json_encode($all, JSON_THROW_ON_ERROR));
    }

    /** @return list<string> */
    private function queues(): array
    {
        return json_decode(Call::make('read the paused queues', 'kv_get', self::KEY)['value'] ?? '[]');
    }

    private static function change(string $verb, string $queue): void
    {
        WithoutExtension::node()->ask("queue_$verb", $queue)
            ->expect("$verb [$queue]", PogodException::class, harmless: Code::UNKNOWN_QUEUE);
    }
}
