<?php

declare(strict_types=1);

namespace Pogod\Symfony\Pages;

use Symfony\Component\Config\ConfigCacheFactoryInterface;
use Symfony\Component\Config\ConfigCacheInterface;
use Symfony\Component\HttpKernel\CacheWarmer\CacheWarmerInterface;
use Symfony\Component\Routing\Route;
use Symfony\Component\Routing\RouterInterface;
use Throwable;

/**
 * Knows the pattern of each route. A request has only the route's name, and asking the router would load all routes
 * anew. So the patterns are cached beside the router's own files, and renewed with those.
 *
 * @internal
 */
final class Patterns implements CacheWarmerInterface
{
    private const FILE = '/pogod_routes.php';

    /** @var array<string, string>|null by name */
    private ?array $patterns = null;

    public function __construct(
        private readonly ?RouterInterface $router,
        private readonly ConfigCacheFactoryInterface $caches,
        private readonly string $cacheDir,
    ) {
    }

    /** Returns the name if the router does not know it. */
    public function of(string $name, string $locale): string
    {
        $this->patterns ??= $this->load($this->cacheDir);

        return $this->patterns["$name.$locale"] ?? $this->patterns[$name] ?? $name;
    }

    public function isOptional(): bool
    {
        return true;
    }

    public function warmUp(string $cacheDir, ?string $buildDir = null): array
    {
        $this->load($cacheDir);

        return [];
    }

    /** @return array<string, string> */
    private function load(string $directory): array
    {
        $file = $directory . self::FILE;

        // Without this check, each request would load all routes, only to fail at writing them.
        if ($this->router === null || (!is_file($file) && !is_writable($directory))) {
            return [];
        }

        try {
            return require $this->caches->cache($file, $this->write(...))->getPath();
        } catch (Throwable) {
            return []; // counting a page must not make it fail
        }
    }

    private function write(ConfigCacheInterface $cache): void
    {
        // @mago-expect analysis:possible-method-access-on-null load() has tested the router
        $routes = $this->router->getRouteCollection();
        $patterns = array_map(fn (Route $route): string => $route->getHost() . $route->getPath(), $routes->all());

        $cache->write('<?php return ' . var_export($patterns, true) . ";\n", $routes->getResources());
    }
}
