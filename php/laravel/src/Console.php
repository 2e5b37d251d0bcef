<?php

declare(strict_types=1);

namespace Pogod\Laravel;

use Closure;
use Illuminate\Contracts\Console\Kernel;
use Illuminate\Foundation\Application;
use Illuminate\Foundation\Bootstrap\RegisterProviders;
use Illuminate\Foundation\Console\CliDumper;
use Illuminate\Foundation\Http\HtmlDumper;
use Pogod\Native\CommandLine;
use ReflectionFunction;
use Symfony\Component\VarDumper\VarDumper;

/** @internal */
final class Console
{
    public static function actAs(string $command): void
    {
        CommandLine::actAs('artisan', $command);
    }

    /** Boots the application in a PHP host as artisan would. */
    public static function boot(string $basePath): Application
    {
        // Laravel takes any PHP but the command line for a web server: no commands, and errors as HTML.
        $_SERVER['APP_RUNNING_IN_CONSOLE'] = 'true';
        defined('LARAVEL_START') || define('LARAVEL_START', microtime(true));

        $app = require "$basePath/bootstrap/app.php";
        $app->afterBootstrapping(RegisterProviders::class, self::dumpAsText(...));
        $app->make(Kernel::class)->bootstrap();

        return $app;
    }

    /** Laravel chooses its dumper by PHP_SAPI. VAR_DUMPER_FORMAT would also lock out the handlers of packages. */
    private static function dumpAsText(Application $app): void
    {
        $handler = VarDumper::setHandler(null);
        VarDumper::setHandler($handler);

        $owner = $handler instanceof Closure ? (new ReflectionFunction($handler))->getClosureScopeClass() : null;
        if ($owner?->name === HtmlDumper::class) {
            CliDumper::register($app->basePath(), $app['config']->get('view.compiled'));
        }
    }
}
