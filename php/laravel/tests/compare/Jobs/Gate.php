<?php

declare(strict_types=1);

namespace App\Compare\Jobs;

use App\Compare\State;
use Illuminate\Bus\Queueable;
use Illuminate\Contracts\Queue\ShouldQueue;
use Illuminate\Queue\InteractsWithQueue;

/** The job between scenarios. It tells the stage what it finds, and holds the worker until the stage opens it. */
final class Gate implements ShouldQueue
{
    use InteractsWithQueue;
    use Queueable;

    public const GO_ON = 'go on';
    public const EXIT = 'exit';

    public int $tries = 0;
    public int $timeout = 0;

    public static function isReached(): bool
    {
        return is_file(storage_path('gate'));
    }

    /** @return array<string, mixed> */
    public static function state(): array
    {
        return json_decode(file_get_contents(storage_path('gate')), true);
    }

    public static function open(string $order): void
    {
        rename(storage_path('gate'), storage_path($order));
    }

    public function handle(): void
    {
        file_put_contents(storage_path('state'), json_encode(State::now()));
        rename(storage_path('state'), storage_path('gate'));

        while (!@unlink(storage_path(self::GO_ON))) {
            if (@unlink(storage_path(self::EXIT))) {
                $this->delete();
                exit;
            }
            usleep(2_000);
        }
    }
}
