<?php

declare(strict_types=1);

namespace Pogod\Laravel;

use Illuminate\Contracts\Console\Kernel;
use Illuminate\Foundation\Application;

/** @internal */
final class Console
{
    /** Boots the application in a PHP host as artisan would. */
    public static function boot(string $basePath): Application
    {
        // Laravel takes any PHP but the command line for a web server: no commands, and errors as HTML.
        $_SERVER['APP_RUNNING_IN_CONSOLE'] = 'true';

        $app = require "$basePath/bootstrap/app.php";
        $app->make(Kernel::class)->bootstrap();

        return $app;
    }
}
