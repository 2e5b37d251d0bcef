package admin

// Recorded is a part of Service.
type Recorded interface{}

func (s *Server) historyRoutes() []route { return nil }
