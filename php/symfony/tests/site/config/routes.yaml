sign_in: {path: /sign-in}
