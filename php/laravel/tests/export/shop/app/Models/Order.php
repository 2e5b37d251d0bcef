<?php

declare(strict_types=1);

namespace App\Models;

use Illuminate\Database\Eloquent\Model;
use RuntimeException;

/** Reading an order waits while storage/ has a file "slow-ID", and throws while it has "broken-ID". */
final class Order extends Model
{
    protected static function booted(): void
    {
        self::retrieved(static function (self $order): void {
            file_put_contents(storage_path('read'), "$order->id\n", FILE_APPEND);
            while (file_exists(storage_path("slow-$order->id"))) {
                usleep(20_000);
                clearstatcache();
            }

            throw_if(file_exists(storage_path("broken-$order->id")), new RuntimeException('a secret reason'));
        });
    }
}
