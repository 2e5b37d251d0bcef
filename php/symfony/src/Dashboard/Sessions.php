<?php

declare(strict_types=1);

namespace Pogod\Symfony\Dashboard;

use Symfony\Component\HttpFoundation\Request;
use Symfony\Component\HttpFoundation\Session\Session;
use Symfony\Component\HttpFoundation\Session\Storage\MockArraySessionStorage;
use Symfony\Component\Security\Core\Authentication\Token\Storage\TokenStorageInterface;

/**
 * Lets the dashboard read the visitor's session without writing to it.
 *
 * @internal
 */
final class Sessions
{
    public function __construct(private readonly ?TokenStorageInterface $tokens)
    {
    }

    /**
     * The token is derived from the session's id, so nothing is stored. Without a session it is no secret, and still
     * guards: a form cannot set a header, and a script of another site is known by its Origin.
     */
    public function csrfToken(Request $request): string
    {
        return hash_hmac('sha256', 'pogod dashboard', self::cookie($request));
    }

    /** Unlocks the session, and does not prolong it. The rest of the request works on a copy. */
    public function release(Request $request): void
    {
        if (!$request->hasSession(true) || !$request->getSession()->isStarted()) {
            return;
        }

        $session = $request->getSession();
        if (session_status() !== PHP_SESSION_ACTIVE || $this->hasJustSignedIn($request)) {
            $session->save();

            return;
        }

        // Symfony sends no cookie for a session that has its id and is not empty.
        $copy = new Session(new MockArraySessionStorage($session->getName()));
        $copy->setId(self::cookie($request));
        $copy->replace($request->hasPreviousSession() ? $session->all() + ['_pogod' => true] : []);
        $request->setSession($copy);

        session_abort();
        $session->save(); // writes nothing now, and tells the storage that it is closed
        $_SESSION = [];
        if (!headers_sent()) {
            header_remove('Set-Cookie'); // PHP's own, in place of a session that has ended
        }
    }

    /** As by "remember me". The old session is gone then, so the new one must be kept. */
    private function hasJustSignedIn(Request $request): bool
    {
        return $this->tokens?->getToken()?->getUser() && $request->getSession()->getId() !== self::cookie($request);
    }

    private static function cookie(Request $request): string
    {
        return $request->hasPreviousSession() ? (string) $request->cookies->get($request->getSession()->getName()) : '';
    }
}
