<?php

declare(strict_types=1);

namespace App;

use Illuminate\Support\Carbon;
use Illuminate\Support\ServiceProvider;

final class Provider extends ServiceProvider
{
    /** The upgrade always comes a minute after the archive was made, so nothing in the cache has expired. */
    public function boot(): void
    {
        if (Story::isUpgraded()) {
            Carbon::setTestNow(Carbon::createFromTimestamp(file_get_contents(Story::path('saved-at')))->addMinute());
        }
    }
}
